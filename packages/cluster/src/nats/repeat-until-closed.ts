/** A periodic check of the `nats-server` beside a broker. */
import { afterAligned } from '@grevy/runtime';
import type { WaitingOptions } from '../jetstream/until-answered.js';

/**
 * Runs a check periodically until `closed` aborts. A failed check is ignored, because the server may be restarting or electing a
 * leader.
 */
export function repeatUntilClosed(
  periodMs: number,
  { runtime, closed }: Pick<WaitingOptions, 'runtime' | 'closed'>,
  check: () => Promise<void>,
): void {
  if (closed.aborted) return;
  const run = async (): Promise<void> => {
    await check().catch(() => undefined);
    if (!closed.aborted) timer = afterAligned(runtime, periodMs, () => void run());
  };
  let timer = afterAligned(runtime, periodMs, () => void run());
  closed.addEventListener('abort', () => timer.cancel(), { once: true });
}
