/** Reads the clocks on behalf of the partition core, which has no clock of its own. */
import type { Engine } from '@grevy/engine';
import { clockTimeMs, type Runtime } from '@grevy/protocol';
import type { Moment } from '../core/moment.js';

/**
 * Reads the partition's wall clock and monotonic clock. A clock setting on the log applies only if the clock is adjustable, so a
 * setting that an earlier test has left is ignored.
 */
export function momentOf(runtime: Runtime, { environment, state }: Engine): Moment {
  const systemMs = runtime.now();
  const nowMs = environment.isClockAdjustable === true ? clockTimeMs(state.clock.value, systemMs) : systemMs;
  return { nowMs, monotonicMs: runtime.monotonicMs() };
}
