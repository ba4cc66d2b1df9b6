/** Suggests the intended command for a mistyped name. */
import { distance } from 'fastest-levenshtein';

const MAX_DISTANCE = 2;

/** Returns, in alphabetical order, the names that begin with the text or differ from it in at most two letters. */
export function suggestionsFor(text: string, names: readonly string[]): readonly string[] {
  const typed = text.toLowerCase();
  return names
    .filter((name) => {
      const known = name.toLowerCase();
      return known.startsWith(typed) || distance(typed, known) <= MAX_DISTANCE;
    })
    .sort();
}
