/** Timers for periodic work that fire together, because waking an idle thread costs more than most of that work. */
import type { Runtime, Timer } from '@grevy/protocol';

const SECOND_MS = 1000;

/** The platform's timers and its clock are rounded differently, so a timer may seem to fire this much too early. */
const EARLY_MS = 3;

/** A period is shortened by at most this share. */
const MAX_SHORTENING = 0.1;

/**
 * Works like `runtime.after`, for a periodic timer that its callback sets again. Each period is shortened slightly until the
 * timer is aligned with a full second of the wall clock, or with a multiple of a shorter period. No change of the wall clock can
 * make it late or much too early.
 */
export function afterAligned(
  runtime: Pick<Runtime, 'after' | 'now'>,
  periodMs: number,
  callback: () => void,
): Timer {
  const behindMs = ((runtime.now() + EARLY_MS) % Math.min(periodMs, SECOND_MS)) - EARLY_MS;
  return runtime.after(periodMs - Math.min(behindMs, periodMs * MAX_SHORTENING), callback);
}
