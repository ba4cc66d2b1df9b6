/** A wait with a limit, for the steps of closing that a gateway or a handler may hold up. */
import type { Runtime } from '@grevy/protocol';
import { sleep } from '@grevy/runtime/sleep';

/** Waits for a promise, but for at most `limitMs`. Returns whether the promise has settled in time. */
export async function waitAtMost(
  runtime: Runtime,
  limitMs: number,
  promise: Promise<unknown>,
): Promise<boolean> {
  const settled = new AbortController();
  const wake = (): void => settled.abort();
  void promise.then(wake, wake);
  await sleep(runtime, limitMs, settled.signal);
  return settled.signal.aborted;
}
