/** How CLOCK records have set the time of a partition (ADR 154). */
import { type Key, NO_KEY } from './key.js';
import type { CommandIntentOf } from './value-types.js';
import type { ClockValue } from './values/clock.js';

/** The partition that all clock changes go through, so that all partitions apply them in the same order. */
export const CLOCK_PARTITION = 1;

export type ClockChangeIntent = Exclude<CommandIntentOf<'CLOCK'>, 'QUERY'>;

export interface ClockSetting {
  /** The key of the clock change that produced this setting. A later change has a higher key. */
  readonly key: Key;
  readonly isPinned: boolean;
  /** The time of a pinned clock in epoch milliseconds, or otherwise the offset from the system clock. */
  readonly valueMs: number;
}

export const SYSTEM_CLOCK: ClockSetting = { key: NO_KEY, isPinned: false, valueMs: 0 };

export function clockTimeMs({ isPinned, valueMs }: Omit<ClockSetting, 'key'>, systemTimeMs: number): number {
  return isPinned ? valueMs : systemTimeMs + valueMs;
}

/** Returns the setting that results from applying a clock command to the current setting. */
export function changedClock(
  current: ClockSetting,
  intent: ClockChangeIntent,
  { time, offset }: ClockValue,
): Omit<ClockSetting, 'key'> {
  switch (intent) {
    case 'PIN':
      return { isPinned: true, valueMs: time };
    case 'RESET':
      return { isPinned: false, valueMs: 0 };
    case 'ADD':
      return { isPinned: current.isPinned, valueMs: current.valueMs + offset };
    case 'SET_OFFSET':
      return { isPinned: false, valueMs: offset };
  }
}
