/** Recognizes JSON that was copied with the placeholder of a masked value, which must never be stored as data (ADR 312). */

/** For a request that has no stored value which the placeholder could keep. */
export const PLACEHOLDER_REJECTION =
  '"(hidden)" stands for a masked value and cannot be stored. Enter the real value, or leave the variable out.';

/** Whether the placeholder occurs at all, also within a string of which only a part was hidden. Ordinary text may have it too. */
export function mayHaveHiddenPart(json: string): boolean {
  return json.includes('(hidden)');
}

export function hasPlaceholder(json: string): boolean {
  return json.includes('"(hidden)"') && /(?:^|[:,[])\s*"\(hidden\)"(?!\s*:)/.test(json);
}
