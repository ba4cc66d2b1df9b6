/** Ctrl-C and SIGTERM: the first one stops cleanly, a second one ends the process at once. */
import { constants } from 'node:os';
import { FORWARDED_SIGNAL_MS } from '../limits.js';
import { forceExit } from './force-exit.js';

/** Windows has no SIGTERM. It sends SIGBREAK for Ctrl-Break, and SIGHUP a few seconds before it closes the console. */
const STOP_SIGNALS: readonly NodeJS.Signals[] =
  process.platform === 'win32' ? ['SIGINT', 'SIGBREAK', 'SIGHUP'] : ['SIGINT', 'SIGTERM'];

/**
 * Resolves at the first stop signal. A second signal exits the process.
 * @param hurry is called just before that exit
 */
export function stopSignal(hurry: () => void): Promise<NodeJS.Signals> {
  return new Promise((resolve) => {
    let firstMs: number | undefined;
    const listener = (signal: NodeJS.Signals): void => {
      if (firstMs !== undefined && !isForwarded(performance.now() - firstMs)) {
        hurry();
        forceExit();
      }
      firstMs ??= performance.now();
      resolve(signal);
    };
    for (const signal of STOP_SIGNALS) process.on(signal, listener);
  });
}

/**
 * Runs work that has to stop a child process before this process exits. A stop signal aborts `stopped`. The process then exits as
 * soon as the work has settled, with the exit code that a shell reports for that signal.
 */
export async function deferStopSignals(work: (stopped: AbortSignal) => Promise<void>): Promise<void> {
  const stop = new AbortController();
  let received: NodeJS.Signals | undefined;
  const listener = (signal: NodeJS.Signals): void => {
    received ??= signal;
    stop.abort();
  };
  for (const signal of STOP_SIGNALS) process.on(signal, listener);
  try {
    await work(stop.signal);
  } finally {
    for (const signal of STOP_SIGNALS) process.off(signal, listener);
    if (received !== undefined) {
      process.stderr.write(`Stopped by ${received}. Run the same command again to continue.\n`);
      process.exit(128 + constants.signals[received]);
    }
  }
}

/** A terminal sends Ctrl-C to npm and to this process, and npm forwards its own, so one key press can arrive twice. */
function isForwarded(sinceFirstMs: number): boolean {
  return process.env['npm_lifecycle_event'] !== undefined && sinceFirstMs < FORWARDED_SIGNAL_MS;
}
