/** Lets a broker answer a request before it times out, while the work that it has asked for goes on. */
import type { Runtime, Timer } from '@grevy/protocol';
import { LONG_WORK_WAIT_MS } from '../limits.js';

/** @throws what the work throws in that time */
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
