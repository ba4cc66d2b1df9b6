/** A pause that ends early when it is aborted. */
import type { Runtime } from '@grevy/protocol';

export function sleep(
  runtime: Pick<Runtime, 'after'>,
  delayMs: number,
  stopped?: AbortSignal,
): Promise<void> {
  if (stopped?.aborted === true) return Promise.resolve();
  return new Promise((resolve) => {
    const end = () => {
      timer.cancel();
      stopped?.removeEventListener('abort', end);
      resolve();
    };
    const timer = runtime.after(delayMs, end);
    stopped?.addEventListener('abort', end);
  });
}
