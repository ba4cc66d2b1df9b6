/** Lets a broker respond before a request times out, while the requested work continues in the background. */
import type { Runtime, Timer } from '@grevy/protocol';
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
  let timer: Timer | undefined;
  const timeout = new Promise<boolean>((resolve) => {
    timer = runtime.after(timeoutMs, () => resolve(false));
  });
  try {
    return await Promise.race([work.then(() => true), timeout]);
  } finally {
    timer?.cancel();
  }
}
