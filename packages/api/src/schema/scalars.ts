/** The schemas of scalar values: strings, numbers, dates and keys. */
import { type JsonDocument, jsonString, type JsonText } from '@grevy/protocol';
import { isOnCalendar } from '../calendar.js';
import {
  MAX_CONTENT_LENGTH,
  MAX_SEARCH_TEXT_LENGTH,
  MAX_TEXT_LENGTH,
  MAX_VARIABLE_PATH_DOTS,
  MAX_VARIABLE_PATH_LENGTH,
} from '../limits.js';
import { isTimeZone } from '../written-time.js';
import { REQUEST_MAXIMUM, type Schema, type Shape } from './schema.js';

const NUMBER = /^-?\d/;
const INTEGER = /^-?\d{1,25}(\.0+)?$/;
const KEY = /^-?\d{1,25}$/;
/** Matches a date and time with an offset. Without an offset, the instant would depend on the machine's time zone. */
const DATE = /^\d{4}-\d\d-\d\dT\d\d:\d\d(:\d\d(\.\d+)?)?(Z|[+-]\d\d:?\d\d)$/i;

function scalar<T>(shape: Shape, parse: (text: string) => T | undefined): Schema<T> {
  return {
    read(json, place) {
      const text = scalarText(json);
      const value = text === undefined ? undefined : parse(text);
      return value === undefined ? place.unreadable() : value;
    },
    shape: () => shape,
  };
}

/**
 * Returns the text of a JSON string, number or boolean. Like Camunda, the API accepts a number or a boolean in place of a string,
 * and vice versa.
 */
function scalarText(json: JsonText): string | undefined {
  if (json.startsWith('"')) return String(JSON.parse(json));
  return json === 'true' || json === 'false' || NUMBER.test(json) ? json : undefined;
}

/** Returns the schema of a string with a maximum length. */
export function textUpTo(maxLength: number): Schema<string> {
  return {
    read(json, place) {
      // A number's digits are copied into a new string. A slice of the request body would keep the whole body in memory for as
      // long as the value is cached.
      const value = scalarText(NUMBER.test(json) ? jsonString(json) : json);
      if (value === undefined) return place.unreadable();
      return value.length > maxLength ? place.exceeds(value.length, maxLength, 'characters') : value;
    },
    shape: () => ({ type: 'string', maxLength }),
  };
}

/**
 * The schema of a short string, such as a name or an ID. Its length limit applies only to requests, so responses use it for
 * strings of any length.
 */
export const text: Schema<string> = {
  ...textUpTo(MAX_TEXT_LENGTH),
  shape: () => ({ type: 'string', [REQUEST_MAXIMUM]: MAX_TEXT_LENGTH }),
};

/**
 * The schema of a long string. Use it only if processing the string takes linear time, and the string is not kept in memory after
 * its request.
 */
export const content = textUpTo(MAX_CONTENT_LENGTH);

export const searchText = textUpTo(MAX_SEARCH_TEXT_LENGTH);

const pathText = textUpTo(MAX_VARIABLE_PATH_LENGTH);

/** The schema of a variable path: a variable's name and the fields within it, joined by dots. */
export const variablePath: Schema<string> = {
  ...pathText,
  read(json, place) {
    const path = pathText.read(json, place);
    const dots = (path ?? '').split('.').length - 1;
    return dots > MAX_VARIABLE_PATH_DOTS ? place.exceeds(dots, MAX_VARIABLE_PATH_DOTS, 'dots') : path;
  },
};

export const timeZone: Schema<string> = {
  ...text,
  read(json, place) {
    const name = text.read(json, place);
    return name === undefined || isTimeZone(name)
      ? name
      : place.invalid(`The time zone at [${place.path}] is unknown; name one such as Europe/Berlin or UTC`);
  },
};

/** The schema of a key, which is read as a decimal string even if it was sent as a number. */
export const key: Schema<string> = scalar(
  { type: 'string', pattern: '^-?[0-9]+$', minLength: 1, maxLength: 25, description: 'Key of an entity.' },
  (value) => (KEY.test(value) ? value : undefined),
);

/** The schema of an evaluated decision's key, which consists of the evaluation's key and the decision's number. */
export const evaluatedDecisionKey: Schema<string> = scalar(
  { type: 'string', pattern: '^[0-9]+-[0-9]+$', maxLength: 36 },
  (value) => (/^\d{1,25}-\d{1,10}$/.test(value) ? value : undefined),
);

export const integer: Schema<number> = scalar({ type: 'integer', format: 'int32' }, (value) => {
  const number = INTEGER.test(value) ? Number(value) : NaN;
  return Math.abs(number) < 2 ** 31 ? number : undefined;
});

export const int64: Schema<bigint> = scalar({ type: 'integer', format: 'int64' }, (value) => {
  const number = INTEGER.test(value) ? BigInt(value.replace(/\..*/, '')) : undefined;
  return number !== undefined && BigInt.asIntN(64, number) === number ? number : undefined;
});

export const decimal: Schema<number> = scalar({ type: 'number' }, (value) =>
  NUMBER.test(value) && Number.isFinite(Number(value)) ? Number(value) : undefined,
);

export const flag: Schema<boolean> = scalar({ type: 'boolean' }, (value) =>
  value === 'true' ? true : value === 'false' ? false : undefined,
);

/** The schema of a date and time, which is normalized to UTC with milliseconds. */
export const date: Schema<string> = scalar({ type: 'string', format: 'date-time' }, (value) => {
  const epochMs = DATE.test(value) && isOnCalendar(value) ? Date.parse(value.toUpperCase()) : NaN;
  return Number.isNaN(epochMs) ? undefined : new Date(epochMs).toISOString();
});

export function choice<T extends string>(...values: readonly T[]): Schema<T> {
  return scalar({ type: 'string', enum: values }, (value) => values.find((each) => each === value));
}

/** The schema of a string or a number. Unlike the other scalar schemas, it distinguishes `"5"` from `5`. */
export const textOrNumber: Schema<string | number> = {
  read(json, place) {
    if (json.startsWith('"')) return content.read(json, place);
    if (!NUMBER.test(json)) return place.unreadable();
    const number = Number(json);
    return Math.abs(number) <= Number.MAX_SAFE_INTEGER
      ? number
      : place.invalid(`The number at [${place.path}] would lose digits; send it as a string`);
  },
  shape: () => ({ anyOf: [{ type: 'string', maxLength: MAX_CONTENT_LENGTH }, { type: 'number' }] }),
};

/** Any JSON, as its text. */
export const anyJson: Schema<JsonText> = { read: (json) => json, shape: () => ({}) };

/** The schema of a JSON object, such as variables, which is read as JSON text. */
export const document: Schema<JsonDocument> = {
  read: (json, place) => (json.startsWith('{') ? (json as JsonDocument) : place.unreadable()),
  shape: () => ({ type: 'object', additionalProperties: true }),
};
