/** Reads the clocks for the pure core. */
import type { Engine } from '@grevy/engine';
import { clockTimeMs, type Runtime } from '@grevy/protocol';
import type { Moment } from '../core/moment.js';

/** Unless the clock is controlled, the system time applies, even if an earlier test has left a clock setting on the log. */
export function momentOf(runtime: Runtime, { environment, state }: Engine): Moment {
  const systemMs = runtime.now();
  const nowMs =
    environment.isClockAdjustable === true ? clockTimeMs(state.clock.setting, systemMs) : systemMs;
  return { nowMs, monotonicMs: runtime.monotonicMs() };
}
