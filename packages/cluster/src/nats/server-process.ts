/** Starts the process of a `nats-server`, with the settings of Go's runtime that suit a server beside a broker (ADR 36). */
import { availableParallelism } from 'node:os';
import { spawn, type ChildProcess } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import { isMainThread } from 'node:worker_threads';
import {
  NATS_SERVER_CORE_SHARE,
  NATS_SERVER_HEAP_GROWTH_PERCENT,
  NATS_SERVER_MEMORY_MIB,
  NATS_SERVER_TIMER_SLACK,
} from '../limits.js';

/** The timer slack of the main thread, which a process inherits if that thread starts it. */
const TIMER_SLACK_FILE = '/proc/self/timerslack_ns';
const NS_PER_MS = 1_000_000;

export function spawnServer(program: string, configuration: string, partitions: number): ChildProcess {
  const { slackMs, spareProcessors } = NATS_SERVER_TIMER_SLACK;
  const minProcessors = partitions + spareProcessors;
  const { base, perPartition } = NATS_SERVER_MEMORY_MIB;
  const hasTooFewProcessors = Number(process.env['GOMAXPROCS']) < minProcessors;
  const ownSlack = hasTooFewProcessors ? undefined : swapTimerSlack(String(slackMs * NS_PER_MS));
  const share = Math.ceil(availableParallelism() * NATS_SERVER_CORE_SHARE);
  try {
    // The server has its own process group, so that Ctrl+C reaches only the broker, which then stops the server.
    return spawn(program, ['-c', configuration], {
      env: {
        GOMAXPROCS: String(ownSlack === undefined ? share : Math.max(share, minProcessors)),
        GOGC: String(NATS_SERVER_HEAP_GROWTH_PERCENT),
        GOMEMLIMIT: `${base + perPartition * partitions}MiB`,
        ...process.env,
      },
      stdio: 'ignore',
      detached: true,
    });
  } finally {
    if (ownSlack !== undefined) swapTimerSlack(ownSlack);
  }
}

/**
 * Sets the Linux timer slack of the main thread, and returns the previous value. Returns undefined if it cannot be set, as
 * outside Linux or in some sandboxes.
 */
function swapTimerSlack(slackNs: string): string | undefined {
  if (!isMainThread) return undefined;
  try {
    const previous = readFileSync(TIMER_SLACK_FILE, 'utf8');
    writeFileSync(TIMER_SLACK_FILE, slackNs);
    return previous;
  } catch {
    return undefined;
  }
}
