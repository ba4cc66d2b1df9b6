/** Formats the result of a decision as text, without rounding its numbers. */
import { isData } from '../forms/schema.js';
import { jsonOf, parseExactly } from '../server/json-text.js';

/** Formats a value as JSON on one line, except that a string is shown without quotes. */
const plain = (value: unknown) => (typeof value === 'string' ? value : jsonOf(value));

/** Returns the formatted outputs of a result, keyed by name. Returns undefined if the result is a single value or a list. */
export function outputsOf(json: string): ReadonlyMap<string, string> | undefined {
  try {
    const value = parseExactly(json);
    if (!isData(value)) return undefined;
    return new Map(Object.entries(value).map(([name, part]) => [name, plain(part)]));
  } catch {
    return undefined;
  }
}

/** Formats the result of a decision on one line, without the names of its outputs. */
export function valuesText(json: string): string {
  const outputs = outputsOf(json);
  return outputs === undefined ? resultText(json) : [...outputs.values()].join(', ');
}

/** Formats the result of a decision on one line. */
export function resultText(json: string): string {
  try {
    const value = parseExactly(json);
    if (typeof value === 'string') return value;
    if (isData(value)) {
      return Object.entries(value)
        .map(([name, part]) => `${name}: ${plain(part)}`)
        .join(', ');
    }
  } catch {
    // A result that is not valid JSON is shown unchanged.
  }
  return json;
}
