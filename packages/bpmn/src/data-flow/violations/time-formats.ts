/** Compares the dates and times of FEEL and of forms with the formats of JSON Schema, which follow RFC 3339. */
import type { Shape, TimeText } from '../shape.js';

type Format = 'date' | 'time' | 'date-time';

/**
 * Describes each kind of date or time string (`is`), and gives the FEEL expression that converts it to each JSON Schema format.
 * `VALUE` is a placeholder for the string.
 */
const TEXTS: Readonly<Record<TimeText, { readonly is: string } & Partial<Record<Format, string>>>> = {
  date: { is: 'a date without a time', 'date-time': 'string(VALUE) + "T00:00:00Z"' },
  zoned: {
    is: 'the result of now(), which ends with the name of a time zone',
    'date-time': 'date and time(now(), "Z")',
    date: 'today()',
  },
  'form date-time': {
    is: "a form's date and time, which has no seconds",
    'date-time': 'date and time(VALUE)',
    date: 'substring(VALUE, 1, 10)',
  },
  'local form date-time': {
    is: "a form's date and time, which has neither seconds nor an offset",
    'date-time': 'VALUE + ":00Z"',
    date: 'substring(VALUE, 1, 10)',
  },
  'form time': {
    is: "a form's time, which has no seconds",
    time: 'substring(VALUE, 1, 5) + ":00" + substring(VALUE, 6)',
  },
};

/**
 * Returns the end of a warning about a date or time whose format differs from the contract's, or undefined if the formats match.
 * The caller supplies the beginning, such as "The job type 'book' needs".
 */
export function formatMismatch(name: string, { times }: Shape, { format }: Shape): string | undefined {
  if (format !== 'date' && format !== 'time' && format !== 'date-time') return undefined;
  const given = times?.find((text) => text !== format);
  if (given === undefined) return undefined;
  const feel = TEXTS[given][format]?.split('VALUE').join(name);
  const advice = feel === undefined ? 'Change' : `Convert it in a mapping such as =${feel}, or change`;
  return `'${name}' in the format '${format}', but gets ${TEXTS[given].is}. ${advice} the format in the contract.`;
}
