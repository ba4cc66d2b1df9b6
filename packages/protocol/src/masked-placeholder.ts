/** Recognizes JSON that was copied with the placeholder of a masked value, which must never be stored as data (ADR 312). */

/** For a request that has no stored value which the placeholder could keep. */
export const PLACEHOLDER_REJECTION =
  '"(hidden)" stands for a masked value and cannot be stored. Enter the real value, or leave the variable out.';

export function hasPlaceholder(json: string): boolean {
  return json.includes('"(hidden)"') && /(?:^|[:,[])\s*"\(hidden\)"(?!\s*:)/.test(json);
}
