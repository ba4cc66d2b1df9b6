/**
 * Passes large integers through the AI SDK, which supports only doubles. An integer above 2^53 is sent as a string with a unique
 * prefix, and converted back afterwards, so that it keeps all its digits.
 */
import { randomUUID } from 'node:crypto';

const MARK = `integer-${randomUUID()}:`;
/**
 * Matches a large integer that was encoded in JSON as a string with the prefix `MARK`. Its quotes are escaped if the JSON is
 * nested in a JSON string, as the arguments of a tool call are.
 */
const MARKED = new RegExp(String.raw`\\?"${MARK}(-?\d+)\\?"`, 'g');

export function markedJson(value: unknown): string {
  return JSON.stringify(value, (_key, item: unknown) => (typeof item === 'bigint' ? `${MARK}${item}` : item));
}

export function marked<T>(value: T): T {
  return JSON.parse(markedJson(value)) as T;
}

export function unmarked(json: string): string {
  return json.replace(MARKED, '$1');
}
