/** Lets a broker respond before a request times out, while the requested work continues in the background. */
import type { Runtime } from '@grevy/protocol';
import { withTimeout } from '@grevy/runtime';
import { LONG_WORK_WAIT_MS } from '../limits.js';

/**
 * Resolves to whether the work has finished within the wait.
 * @throws the work's error if it fails within that time
 */
export async function isDoneInTime(
  work: Promise<unknown>,
  runtime: Pick<Runtime, 'after'>,
  timeoutMs = LONG_WORK_WAIT_MS,
): Promise<boolean> {
  const done = work.then(() => true);
  return (await withTimeout(done, runtime, timeoutMs)) ?? false;
}
