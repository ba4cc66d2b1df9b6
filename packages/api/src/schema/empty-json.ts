/** Detects empty JSON values, which generated clients send for every field that their caller has left out. */
import type { JsonText } from '@grevy/protocol';

const EMPTY_VALUES: ReadonlySet<string> = new Set(['null', 'false', '0', '""', '[]', '{}']);

/** @param json JSON text in canonical form */
export function isEmptyJson(json: JsonText): boolean {
  return EMPTY_VALUES.has(json);
}
