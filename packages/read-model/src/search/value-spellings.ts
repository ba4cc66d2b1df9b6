/**
 * The ways in which one JSON value can be stored. Variables are canonical JSON, so strings have one spelling. A number has
 * two if it is whole (`5` and `5.0`), and the properties of an object come in any order.
 */
import { isLongDecimal, javaDoubleText, wholeJson } from '@grevy/protocol';
import { checkInterruption } from '../storage/interruption.js';
import type { Database } from '../storage/sqlite.js';

export const NUMBER = /^-?\d+(\.\d+)?(e[+-]?\d+)?$/i;
const INTEGER = /^-?\d+$/;
const ESCAPE = /\\(?:u(D[89A-F][0-9A-F]{2})|.)/g;

/** Registers the SQL functions `normalForm` and `withoutSurrogateEscapes` on a connection. */
export function addValueFunctions(database: Database): void {
  database.function('normalForm', (json) => {
    checkInterruption();
    return normalForm(String(json));
  });
  database.function('withoutSurrogateEscapes', (json) => withoutSurrogateEscapes(String(json)));
}

/** Returns the JSON text as a variable with that value would store it. Invalid JSON is returned unchanged. */
export function storedText(json: string): string {
  return wholeJson(json) ?? json;
}

/** Returns all stored texts that have the same value as the given one, which must not be an object or a list. */
export function spellingsOf(stored: string): readonly string[] {
  if (!NUMBER.test(stored)) return [stored];
  const exact = exactNumber(stored);
  if (!INTEGER.test(exact)) return [stored];
  if (exact === '0') return ['0', '0.0', '-0.0'];
  const floats = new Set([javaDoubleText(Number(exact)), storedText(`${exact}.0`)]);
  return [exact, ...[...floats].filter((float) => NUMBER.test(float) && exactNumber(float) === exact)];
}

/** Returns a normal form of a JSON text, which is equal for two texts exactly if their values are equal. */
export function normalForm(json: string): string {
  try {
    return JSON.stringify(JSON.parse(json, normalPart));
  } catch {
    // A text that is not JSON, or is nested too deeply to be parsed, equals only itself.
    return json;
  }
}

/**
 * Normalizes one value. Numbers become strings to keep all their digits, and a prefix letter distinguishes them from real
 * strings.
 */
function normalPart(_name: string, value: unknown, context?: { readonly source?: string }): unknown {
  if (typeof value === 'number') return `n${exactNumber(context?.source ?? String(value))}`;
  if (typeof value === 'string') return `s${value}`;
  if (typeof value !== 'object' || value === null || Array.isArray(value)) return value;
  return Object.fromEntries(Object.entries(value).sort(([one], [other]) => (one < other ? -1 : 1)));
}

/** Formats integers and long decimals with all their digits, and other numbers in their shortest form. */
export function exactNumber(text: string): string {
  if (INTEGER.test(text)) return String(BigInt(text));
  if (isLongDecimal(text)) return storedText(text).replace(/\.0$/, '');
  const number = Number(text);
  // Beyond 64 bits, use the double's shortest digits, as FEEL does: `1.0E23` becomes a one with 23 zeros.
  if (Math.abs(number) >= 2 ** 64) return number.toLocaleString('en-US', { useGrouping: false });
  return String(Number.isInteger(number) ? BigInt(number) : number);
}

/** Decodes the pairs of escapes in which emoji and other characters beyond U+FFFF are stored. */
function withoutSurrogateEscapes(json: string): string {
  return json.replace(ESCAPE, (escape, hex: string | undefined) =>
    hex === undefined ? escape : String.fromCharCode(Number.parseInt(hex, 16)),
  );
}
