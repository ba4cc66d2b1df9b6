/** The library has only doubles. An integer above 2^53 passes through it as a marked string, so that it keeps its digits. */
import { randomUUID } from 'node:crypto';

const MARK = `integer-${randomUUID()}:`;
/** The quotes are escaped where JSON stands within a JSON string, as the arguments of a tool call do. */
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
