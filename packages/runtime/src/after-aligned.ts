/** Timers for periodic work that fire together, because waking an idle thread costs more than most of that work. */
import type { Runtime, Timer } from '@grevy/protocol';

const SECOND_MS = 1000;

/** The platform's timers and its clock are rounded differently, so a timer may seem to fire this much too early. */
const EARLY_MS = 3;

/** A period is shortened by at most this share. */
const MAX_SHORTENING = 0.1;

/**
 * Like `runtime.after`, but aligns periodic timers so that they fire together. The callback must set the timer again for the next
 * period. Each period is shortened by up to a tenth, until the timer fires at a full second of the wall clock.
 * A timer with a period below one second is aligned to the multiples of its period instead.
 */
export function afterAligned(
  runtime: Pick<Runtime, 'after' | 'now'>,
  periodMs: number,
  callback: () => void,
): Timer {
  const behindMs = ((runtime.now() + EARLY_MS) % Math.min(periodMs, SECOND_MS)) - EARLY_MS;
  return runtime.after(periodMs - Math.min(behindMs, periodMs * MAX_SHORTENING), callback);
}
