/**
 * Durations: `200ms`, `15s`, `5m`, `1h`, `30d`, a bare number of milliseconds, or ISO 8601 such as `PT1M30S`
 * (spec 15 §8, spec 01 §8.1). In memory they are milliseconds.
 */
import { ValueFailure } from './raw-value.js';

const DAY_MS = 86_400_000;
const UNIT_MS: Readonly<Record<string, number>> = {
  '': 1,
  ns: 1e-6,
  us: 1e-3,
  ms: 1,
  s: 1_000,
  m: 60_000,
  h: 3_600_000,
  d: DAY_MS,
};
const SIMPLE = /^([+-]?\d+)\s*([a-z]{0,2})$/i;
const ISO = /^([+-]?)P(?:(\d+)D)?(?:T(?:(\d+)H)?(?:(\d+)M)?(?:(\d+(?:\.\d+)?)S)?)?$/i;

/**
 * Parses a duration, and returns it in milliseconds.
 * @throws ValueFailure
 */
export function parseDurationMs(text: string): number {
  const simple = SIMPLE.exec(text);
  if (simple !== null) {
    const [, amount = '', unit = ''] = simple;
    const unitMs = UNIT_MS[unit.toLowerCase()];
    if (unitMs !== undefined) return Number(amount) * unitMs;
  }
  const iso = ISO.exec(text);
  if (iso !== null && /\d/.test(text)) {
    const [, sign, days = '0', hours = '0', minutes = '0', seconds = '0'] = iso;
    const ms =
      Number(days) * DAY_MS + Number(hours) * 3_600_000 + Number(minutes) * 60_000 + Number(seconds) * 1_000;
    return sign === '-' ? -ms : ms;
  }
  throw new ValueFailure(`expected a duration such as 200ms, 15s, 5m, 1h or PT1M30S, but got "${text}"`);
}

/**
 * Returns a suggested spelling for a period that is probably meant to be far longer, or else undefined. The usual causes are a
 * bare number, which means milliseconds, and `M`, which means minutes.
 */
export function adviceOnPeriod(text: string): string | undefined {
  const [, digits, unit] = SIMPLE.exec(text) ?? [];
  const amount = Number(digits);
  if (!(amount > 0)) return undefined;
  if (unit === 'M')
    return `${text} would mean minutes. Write ${amount * 31}d for ${amount} months, or ${amount}m for minutes.`;
  return unit === '' && amount < DAY_MS
    ? `${text} has no unit, and would mean milliseconds. Write ${amount}d for days, or add h, m, s or ms.`
    : undefined;
}

/** Formats a duration in the largest unit that divides it, such as `2h`. */
export function formatDuration(durationMs: number): string {
  const [unit, unitMs] = Object.entries(UNIT_MS).findLast(([, each]) => durationMs % each === 0) ?? ['ms', 1];
  return `${durationMs / unitMs}${unit}`;
}
