/** The JSON value of a column, from the text that PostgreSQL sends. No digit is lost, and no time is moved to another zone. */
import type { JsonValue } from '@grevy/client';
import pg from 'pg';
import { ConnectorError } from '../../errors.js';
import { parseJson } from '../../json.js';

type Reader = (text: string) => JsonValue;
type TextArray = string | null | readonly TextArray[];

const asText: Reader = (text) => text;

function unreadable(problem: string): ConnectorError {
  return new ConnectorError(
    `The result has ${problem}. The statement may have taken effect, and is not repeated.`,
    { code: 'INEXACT_RESULT', retries: 0 },
  );
}

/**
 * Rejects a decimal that a double cannot represent. Passing it on as a string instead would make every comparison with a number
 * fail.
 */
function checkDigits(number: string): void {
  const digitsOf = (text: string): string => /[1-9](\d*[1-9])?/.exec(text.replace(/e.*|\D/gi, ''))?.[0] ?? '';
  if (/^-?\d+$/.test(number) || digitsOf(String(Number(number))) === digitsOf(number)) return;
  throw unreadable(
    'a decimal with more digits than a connector can pass on. Use round(…, 2), or cast the value to float8 or text',
  );
}

/** Reads a decimal. `NaN` and `Infinity` stay strings. */
const decimal: Reader = (text) => (/^-?\d/.test(text) ? json(text.replace(/\.0*$/, '')) : text);

const json: Reader = (text) => {
  const outsideOfStrings = text.replace(/\\./g, '').replace(/"[^"]*"/g, '');
  for (const [number] of outsideOfStrings.matchAll(/-?\d[\d.e+-]*/gi)) checkDigits(number);
  return parseJson(text);
};

/**
 * Wraps a reader with a check that the value has the expected text format. That format depends on a session setting, which the
 * statement itself may change, and which may differ if a connection pooler runs the statement in another session.
 */
function inFormat(format: RegExp, setting: string, read: Reader): Reader {
  return (text) => {
    if (!format.test(text)) throw unreadable(`a value in an unknown format. Leave ${setting} at its default`);
    return read(text);
  };
}

const float: Reader = (text) => (Number.isFinite(Number(text)) ? Number(text) : text);

/** Converts a time to ISO 8601, as FEEL's `date and time()` and `time()` read it. */
const temporal: Reader = (text) =>
  text.replace(/^(\d{4}-\d\d-\d\d) /, '$1T').replace(/(:[\d.]+[+-]\d\d)$/, '$1:00');

const date = inFormat(/^(\d{4,}-|-?infinity)/, 'DateStyle', temporal);

const binary = inFormat(/^\\x/, 'bytea_output', (text) =>
  Buffer.from(text.slice(2), 'hex').toString('base64'),
);

/** The OIDs of each type and of its array type, from the catalog `pg_type`. */
const TYPES: Readonly<Record<string, readonly [oid: number, arrayOid: number, read: Reader]>> = {
  bool: [16, 1000, (text) => text === 't'],
  bytea: [17, 1001, binary],
  name: [19, 1003, asText],
  int8: [20, 1016, parseJson],
  int2: [21, 1005, parseJson],
  int4: [23, 1007, parseJson],
  text: [25, 1009, asText],
  oid: [26, 1028, parseJson],
  json: [114, 199, json],
  float4: [700, 1021, float],
  float8: [701, 1022, float],
  bpchar: [1042, 1014, asText],
  varchar: [1043, 1015, asText],
  date: [1082, 1182, date],
  time: [1083, 1183, asText],
  timestamp: [1114, 1115, date],
  timestamptz: [1184, 1185, date],
  timetz: [1266, 1270, temporal],
  numeric: [1700, 1231, decimal],
  uuid: [2950, 2951, asText],
  jsonb: [3802, 3807, json],
};

const TEXT_ARRAY_OID = 1009;
/** The cast is needed because the driver's type declarations omit the array types, although it has parsers for them. */
const parserOf = pg.types.getTypeParser as (oid: number) => (text: string) => TextArray;
const parseTextArray = parserOf(TEXT_ARRAY_OID);

const READERS = new Map(
  Object.values(TYPES).flatMap(([oid, arrayOid, read]): [number, Reader][] => [
    [oid, read],
    [arrayOid, (text) => itemsOf(parseTextArray(text), read)],
  ]),
);

function itemsOf(array: TextArray, read: Reader): JsonValue {
  if (array === null) return null;
  return typeof array === 'string' ? read(array) : array.map((item) => itemsOf(item, read));
}

/** Returns the reader for a column's type. A value of an unknown type is returned as its text. */
export function readerOf(oid: number): Reader {
  return READERS.get(oid) ?? asText;
}
