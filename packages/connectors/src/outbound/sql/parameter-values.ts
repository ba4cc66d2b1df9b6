/**
 * Converts the value of an SQL parameter to text for the PostgreSQL type that the query expects. A value that does not fit that
 * type is rejected.
 */
import type { JsonValue } from '@grevy/client';
import { ConnectorInputError } from '../../errors.js';
import { isJsonList, isJsonObject, jsonText } from '../../json.js';

/** The value of a parameter as the driver takes it. The driver sends a list as an array. */
export type Parameter = string | null | readonly Parameter[];

export interface ParameterType {
  /** The type's name in `pg_type`. For a domain it is the name of the base type, and for an array that of the element type. */
  readonly name: string;
  readonly isArray: boolean;
}

export interface Placeholder {
  /** The placeholder's name in messages, such as `:id` or `number 2`. */
  readonly label: string;
  readonly value: JsonValue;
  /** Whether the placeholder is an item of `IN (…)`. */
  readonly isInList: boolean;
  /** Whether the query casts the placeholder. */
  readonly isCast: boolean;
}

const JSON_TYPES = new Set(['json', 'jsonb']);
const TEXT_TYPES = new Set(['text', 'varchar', 'bpchar']);
const DATE_TYPES = new Set(['date', 'timestamp', 'timestamptz']);
const TIME_TYPES = new Set(['time', 'timetz']);

/** Matches a date whose day and month are ambiguous, because the setting `DateStyle` decides their order. */
const AMBIGUOUS_DATE = /^\s*\d{1,2}[-/. ]\d{1,2}[-/. ]\d/;
/** Matches the offset or the zone after a time. */
const ZONE = /:\d\d(?:\.\d+)? ?([+-]\d[\d:]*|@.+)/;
const UTC = /^([+-][0:]+|@(Etc\/)?(UTC|GMT))$/;

/** Whether a time has an offset or a zone other than UTC, which PostgreSQL would ignore for a type without a time zone. */
export function hasOffset(value: JsonValue): boolean {
  const zone = typeof value === 'string' ? ZONE.exec(value)?.[1] : undefined;
  return zone !== undefined && !UTC.test(zone);
}

/**
 * Converts a placeholder's value to a parameter of the given type.
 * @throws ConnectorInputError if the value does not fit the type
 */
export function parameterOf(placeholder: Placeholder, type: ParameterType): Parameter {
  const { value, isInList } = placeholder;
  if (value === null) return null;
  if (typeof value !== 'object')
    return type.isArray ? String(value) : scalarOf(String(value), placeholder, type);
  const isJson = JSON_TYPES.has(type.name);
  if (isJsonList(value) && type.isArray) {
    return value.map((item) => {
      if (isJson && item !== null) return jsonText(item);
      // Convert each item of an array like an item of `IN (…)`. A FEEL context is then rejected, instead of being sent as JSON
      // text.
      return parameterOf(
        { ...placeholder, value: item, isInList: true },
        { ...type, isArray: isJsonList(item) },
      );
    });
  }
  const takesJson = isInList
    ? isJson && !isJsonList(value)
    : isJson || (TEXT_TYPES.has(type.name) && hasContext(value));
  if (takesJson && !type.isArray) return jsonText(value);
  throw mismatch(
    placeholder,
    type,
    isJsonList(value)
      ? 'is a list. Write = ANY(…) for IN (…) and <> ALL(…) for NOT IN (…), or cast the list to an array type or to jsonb'
      : 'has a context',
  );
}

function scalarOf(text: string, placeholder: Placeholder, type: ParameterType): string {
  const { name } = type;
  if (JSON_TYPES.has(name) && !placeholder.isCast && !/^\s*[[{"]/.test(text))
    throw mismatch(
      placeholder,
      type,
      'is a string. Write to_jsonb(…::text) to store it, or …::jsonb to parse it',
    );
  // PostgreSQL does not accept a leading minus in an ISO 8601 duration, so the sign is moved to each number: `-P1D` becomes
  // `P-1D`.
  if (name === 'interval' && /^-P[^-]*$/.test(text)) return text.slice(1).replace(/[\d.]+/g, '-$&');
  if (!DATE_TYPES.has(name) && !TIME_TYPES.has(name)) return text;
  if (DATE_TYPES.has(name) && AMBIGUOUS_DATE.test(text))
    throw mismatch(
      placeholder,
      type,
      'does not begin with the year. Use ISO 8601, or to_date() with a format',
    );
  if ((name === 'time' || name === 'timestamp') && hasOffset(text))
    throw mismatch(placeholder, type, 'has an offset, which would be lost');
  // Convert FEEL's time zone notation for PostgreSQL. `+02:00[Europe/Berlin]` becomes `+02:00`, and in `@Europe/Berlin` the `@`
  // becomes a space.
  return text.replace(/(?<=Z|[+-]\d\d:\d\d)\[[\w/+:-]+\]$/, '').replace(/@(?=[a-z]+(\/[\w/+-]+)?$)/i, ' ');
}

function hasContext(value: JsonValue): boolean {
  return isJsonList(value) ? value.some(hasContext) : isJsonObject(value);
}

function mismatch(
  { label }: Placeholder,
  { name, isArray }: ParameterType,
  problem: string,
): ConnectorInputError {
  return new ConnectorInputError(
    `The statement expects one value of the type ${name}${isArray ? '[]' : ''} for the parameter ${label}, but the value ${problem}.`,
  );
}
