/** Detects empty JSON values, which generated clients send for every field that their caller has left out. */
import type { JsonText } from '@grevy/protocol';

const EMPTY_VALUES: ReadonlySet<string> = new Set(['null', 'false', '0', '""', '[]', '{}']);

/** Whether a JSON text, which must be in canonical form, is an empty value. */
export function isEmptyJson(json: JsonText): boolean {
  return EMPTY_VALUES.has(json);
}
