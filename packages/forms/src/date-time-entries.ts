/** Parses and checks the values of a date and time field. The page writes these values in `monitor/src/forms/date-entry.ts`. */
import { FeelDateTime, feelString, type FeelValue, parseDateTime } from '@grevy/feel';
import type { FormField } from './form-fields.js';
import type { FormFeel } from './form-feel.js';

const DATE = String.raw`(?<date>[1-9]\d{3}-\d\d-\d\d)`;
const TIME = String.raw`(?<hour>[01]\d|2[0-3]):(?<minute>[0-5]\d)`;
const ZONES: ReadonlyMap<unknown, string> = new Map([
  ['utc_normalized', 'Z'],
  ['utc_offset', String.raw`[+-](?:0\d|1[0-4]):[0-5]\d`],
]);

/** Matches a date, a time or both, in the formats that FEEL, Java and SQL write. */
const STORED = new RegExp(
  String.raw`^(?:(?<date>\d{4}-\d\d?-\d\d?)(?:[T ]|$))?` +
    String.raw`(?:(?<time>(?:[01]?\d|2[0-3]):[0-5]\d(?::[0-5]\d(?:\.\d{1,9})?)?)` +
    String.raw`(?:(?<utc>Z)|(?<hours>[+-]\d\d):?(?<minutes>\d\d)?)?(?:[@[](?<zone>[\w/:+-]{1,40})\]?)?)?$`,
);

/**
 * Returns the date, the time, or both from a variable's value, depending on which the form field shows. The result is in ISO
 * 8601, with an offset instead of a zone ID. It is null if the value lacks the needed part.
 */
export function shownDateTime(
  text: string,
  { properties: { subtype = 'date' } }: FormField,
  feel: FormFeel,
): string | null {
  const parts = STORED.exec(text)?.groups ?? {};
  const [date, time] = [parts['date']?.replace(/\b\d\b/g, '0$&'), parts['time']?.replace(/^\d:/, '0$&')];
  if (date === undefined ? subtype !== 'time' : !exists(date, feel)) return null;
  if (subtype === 'date') return date ?? null;
  if (time === undefined) return subtype === 'time' ? null : `${date}T00:00`;
  const { utc, hours, minutes = '00', zone } = parts;
  let offset = hours === undefined ? utc : `${hours}:${minutes}`;
  if (offset === undefined && zone !== undefined) {
    offset = offsetOf(
      `${date ?? feelString(feel.calculate('today()', null))}T${time.slice(0, 5)}:00@${zone}`,
    );
    if (offset === undefined) return null;
  }
  return `${subtype === 'time' ? '' : `${date}T`}${time}${offset ?? ''}`;
}

/** Returns the UTC offset of a zoned date and time, such as `+01:00`, or undefined if the zone is unknown. */
function offsetOf(zoned: string): string | undefined {
  const parsed = parseDateTime(zoned);
  if (!(parsed instanceof FeelDateTime)) return undefined;
  const minutes = Math.abs(parsed.offsetSeconds) / 60;
  const parts = [minutes / 60, minutes % 60].map((part) => String(Math.floor(part)).padStart(2, '0'));
  return `${parsed.offsetSeconds < 0 ? '-' : '+'}${parts.join(':')}`;
}

function exists(date: string, feel: FormFeel): boolean {
  return feel.test('string(date(a)) = b', date, date);
}

export function dateTimeProblem(
  value: FeelValue,
  { properties }: FormField,
  feel: FormFeel,
): string | undefined {
  if (value === null) return undefined;
  const { subtype = 'date', timeSerializingFormat, timeInterval, disallowPassedDates } = properties;
  const zone = ZONES.get(timeSerializingFormat) ?? '';
  const format = subtype === 'date' ? DATE : `${subtype === 'time' ? '' : `${DATE}T`}${TIME}${zone}`;
  const parts = typeof value === 'string' ? new RegExp(`^${format}$`).exec(value)?.groups : undefined;
  if (parts === undefined) return "is not a date or time in the field's format";
  const { date, hour, minute } = parts;
  // If the field stores its time in UTC, the user's time zone is unknown. So the checks below are lenient: the user's local date
  // may be one day later, and the zone's offset may be any multiple of 15 minutes.
  const isUtc = hour !== undefined && zone === 'Z';
  if (date !== undefined) {
    if (!exists(date, feel)) return 'is a date that does not exist';
    if (
      disallowPassedDates === true &&
      feel.test('date(a) + duration(b) < today()', date, isUtc ? 'P1D' : 'P0D')
    )
      return 'is in the past';
  }
  if (hour === undefined || typeof timeInterval !== 'number' || timeInterval < 1) return undefined;
  const step = isUtc ? ([15, 5, 3].find((divisor) => timeInterval % divisor === 0) ?? 1) : timeInterval;
  return (Number(hour) * 60 + Number(minute)) % step === 0 ? undefined : "is between the field's intervals";
}
