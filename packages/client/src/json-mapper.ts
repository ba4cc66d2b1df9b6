/**
 * Converts variables to and from JSON.
 *
 * Invariant: the default mapper loses no digit of an integer in either direction.
 */
import { parse, stringify } from 'lossless-json';
import { rejectLossyValue } from './lossy-values.js';

export type JsonValue = null | boolean | number | bigint | string | readonly JsonValue[] | JsonObject;

export interface JsonObject {
  readonly [name: string]: JsonValue;
}

/** Variables of a request: an object, or the JSON text of one, which is sent as it is. */
export type Variables = string | object;

export interface JsonMapper {
  stringify(value: object): string;
  /**
   * Parses JSON text.
   * @throws SyntaxError if the text is not valid JSON
   */
  parse(text: string): unknown;
}

/** Matches 16 digits in a row, the length from which an integer may not fit a number exactly (2^53 = 9007199254740992). */
const MAY_HAVE_LARGE_INTEGER = /\d{16}/;
const INTEGER = /^-?\d+$/;

/**
 * The default mapper. It parses integers beyond ±(2^53 - 1) as bigints, and all other numbers as numbers. It writes both with all
 * their digits, and throws a TypeError for a value that JSON cannot represent.
 */
export const EXACT_JSON: JsonMapper = {
  stringify: (value) => {
    try {
      return stringify(value, rejectLossyValue) ?? '{}';
    } catch (error) {
      if (!(error instanceof RangeError)) throw error;
      throw new TypeError('Variables must not be circular or too deeply nested', { cause: error });
    }
  },
  parse: (text): unknown =>
    MAY_HAVE_LARGE_INTEGER.test(text) ? parse(text, undefined, exactNumber) : JSON.parse(text),
};

/** A mapper that uses plain `JSON.parse`, which rounds integers beyond 2^53, and `JSON.stringify`, which throws for bigints. */
export const PLAIN_JSON: JsonMapper = {
  stringify: (value) => JSON.stringify(value, rejectLossyValue),
  parse: (text): unknown => JSON.parse(text),
};

function exactNumber(text: string): number | bigint {
  const number = Number(text);
  return Number.isSafeInteger(number) || !INTEGER.test(text) ? number : BigInt(text);
}

/** Serializes variables. A string is returned unchanged, and undefined becomes `{}`. */
export function variablesText(variables: Variables | undefined, mapper: JsonMapper): string {
  if (variables === undefined) return '{}';
  return typeof variables === 'string' ? variables : mapper.stringify(variables);
}

/**
 * Parses the JSON of variables or headers.
 * @throws SyntaxError for invalid JSON, or TypeError if the value is not an object
 */
export function parsedObject(text: string, mapper: JsonMapper): JsonObject {
  const value = mapper.parse(text);
  if (!isObject(value)) throw new TypeError(`Expected a JSON object, but was: ${text.slice(0, 100)}`);
  return value;
}

/** The check is shallow, because any object that a mapper has parsed from JSON is a `JsonObject`. */
function isObject(value: unknown): value is JsonObject {
  return typeof value === 'object' && value !== null && !Array.isArray(value);
}
