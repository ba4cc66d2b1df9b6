/** Limits the wait for work, which continues in the background after the timeout. */
import type { Runtime } from '@grevy/protocol';

/** Settles like `work`, or resolves to undefined if the work has not ended within the timeout. */
export function withTimeout<T>(
  work: Promise<T>,
  runtime: Pick<Runtime, 'after'>,
  timeoutMs: number,
): Promise<T | undefined> {
  return new Promise((resolve, reject) => {
    const timer = runtime.after(timeoutMs, () => resolve(undefined));
    work.finally(() => timer.cancel()).then(resolve, reject);
  });
}
