/** Lets a client of a test engine wait for a process instance. The timeout is real time, and does not move the engine's clock. */
import { sleep, SYSTEM_RUNTIME } from '@grevy/runtime';
import { POLL_INTERVAL_MS } from '../limits.js';
import type { MemoryPartitions } from '../partition/memory-partitions.js';

/** Reads a result again after each new record, until it is no longer pending or the time is up. */
export async function pollUntilTimeout<Result>(
  partitions: MemoryPartitions,
  timeoutMs: number,
  signal: AbortSignal,
  read: () => Result,
  isPending: (result: Result) => boolean,
): Promise<Result> {
  const deadlineMs = SYSTEM_RUNTIME.monotonicMs() + timeoutMs;
  for (let position = partitions.position, result = read(); ;) {
    signal.throwIfAborted();
    if (!isPending(result) || SYSTEM_RUNTIME.monotonicMs() >= deadlineMs) return result;
    await sleep(SYSTEM_RUNTIME, POLL_INTERVAL_MS, signal);
    if (position !== partitions.position) [position, result] = [partitions.position, read()];
  }
}
