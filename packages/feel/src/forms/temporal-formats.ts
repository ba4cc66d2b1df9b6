/**
 * Parses the ISO 8601 formats that forms accept in addition to the formats of processes. The parsers return undefined for any
 * other text.
 */
import { add, type FeelNumber, multiply, parseNumber, wholePart } from '../numbers/number.js';
import { NANOS_PER_DAY, NANOS_PER_HOUR, NANOS_PER_MINUTE, NANOS_PER_SECOND } from '../temporal/clock.js';
import {
  type AnyDateTime,
  type AnyTime,
  DaysTimeDuration,
  parseDateTime,
  parseTime,
  UnparsableText,
} from '../temporal/index.js';

const TIME = /^(\d\d)(?::?(\d\d)(?::?(\d\d)(?:[.,](\d+))?)?)?(?:([+-]\d\d)(?::?(\d\d))?|([Zz])|(@.+))?$/;

/** Adds the seconds that a time picker omits (`09:00+02:00`), and the colon that other systems omit from an offset (`+0200`). */
function completeTime(text: string): string {
  const [, hour, minute = '00', second = '00', fraction = '0', offset, offsetMinute = '00', utc, zone = ''] =
    TIME.exec(text) ?? [];
  if (hour === undefined) return text;
  const suffix = offset === undefined ? (utc?.toUpperCase() ?? zone) : `${offset}:${offsetMinute}`;
  return `${hour}:${minute}:${second}.${fraction.slice(0, 9)}${suffix}`;
}

export function readTime(text: string): AnyTime | undefined {
  const time = parseTime(completeTime(text));
  return time instanceof UnparsableText ? undefined : time;
}

/** Parses a date and time in which the day, the month and the hyphens are optional. */
export function readDateTime(text: string): AnyDateTime | undefined {
  const [, year, month = '01', day = '01', time = '00'] =
    /^(\d{4})(?:-?(\d\d)(?:-?(\d\d))?)?(?:T(.+))?$/.exec(text) ?? [];
  if (year === undefined) return undefined;
  const value = parseDateTime(`${year}-${month}-${day}T${completeTime(time)}`);
  return value instanceof UnparsableText ? undefined : value;
}

const AMOUNT = String.raw`(-?\d{1,20}(?:\.\d{1,20})?)`;
const DURATION = new RegExp(
  `^-?P(?:0Y)?(?:0M)?(?=.*\\d)(?:${AMOUNT}W)?(?:${AMOUNT}D)?(?:T(?:${AMOUNT}H)?(?:${AMOUNT}M)?(?:${AMOUNT}S)?)?$`,
);
const NANOS_PER_UNIT = [7 * NANOS_PER_DAY, NANOS_PER_DAY, NANOS_PER_HOUR, NANOS_PER_MINUTE, NANOS_PER_SECOND];

/** Parses a duration that may have weeks or fractions, such as `P2W` or `PT1.5H`. */
export function readDuration(text: string): DaysTimeDuration | undefined {
  const amounts = DURATION.exec(text)?.slice(1);
  if (amounts === undefined) return undefined;
  const nanos = NANOS_PER_UNIT.map((unit, index): FeelNumber =>
    multiply(parseNumber(amounts[index] ?? '0') ?? 0, unit),
  ).reduce(add);
  const duration = DaysTimeDuration.ofNanoseconds(wholePart(nanos));
  return text.startsWith('-') ? duration.negated() : duration;
}
