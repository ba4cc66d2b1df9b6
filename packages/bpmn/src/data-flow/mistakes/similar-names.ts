/**
 * Finds the known names that a misspelt name may stand for. Each name is indexed under all its variants with one letter deleted.
 * Similar names share such a variant, so a lookup does not have to compare every name.
 */
import { DATA_FLOW_LIMITS } from '../../limits.js';

export interface SimilarName {
  readonly name: string;
  /**
   * Whether the difference looks like a typo. It is false for names that often exist side by side, such as `item` and `items`, or
   * `approved` and `approver`.
   */
  readonly isTypo: boolean;
}

/** A set of names, or a map by name. It must not change after the first search. */
interface Names {
  keys(): Iterable<string>;
}

/** Matches the endings that distinguish English words with the same stem. */
const ENDINGS = /^[sdr]$|^[sdre]{2}$/;

const indexes = new WeakMap<Names, ReadonlyMap<string, readonly string[]>>();

/**
 * Returns the known names that resemble `name`: first those that differ only in case, and then typos. Names with different
 * digits, such as `line1` and `line2`, are not similar.
 */
export function similarNames(name: string, ...known: readonly Names[]): readonly SimilarName[] {
  const filled = known.map(indexOf).filter(({ size }) => size > 0);
  const keys = filled.length === 0 ? [] : keysOf(name);
  const rank = (other: SimilarName): number =>
    Number(other.isTypo) + Number(other.name.toLowerCase() === name.toLowerCase());
  return [...new Set(filled.flatMap((index) => keys.flatMap((key) => index.get(key) ?? [])))]
    .filter((other) => other !== name)
    .map((other) => ({ name: other, isTypo: differByTypo(name, other) }))
    .filter((other) => other.isTypo || Math.max(name.length, other.name.length) >= 5)
    .sort((a, b) => rank(b) - rank(a));
}

/**
 * Whether only one of two names has separators, as with `author_name` and `authorName`. Such a pair is usually no typo, but comes
 * from two systems with different naming conventions.
 */
export function differInStyle(one: string, other: string): boolean {
  return /[\s_-]/.test(one) !== /[\s_-]/.test(other);
}

function indexOf(names: Names): ReadonlyMap<string, readonly string[]> {
  const known = indexes.get(names);
  if (known !== undefined) return known;
  const index = new Map<string, readonly string[]>();
  indexes.set(names, index);
  for (const name of names.keys()) {
    for (const key of keysOf(name)) {
      const others = index.get(key) ?? [];
      if (others.length < DATA_FLOW_LIMITS.maxNamesPerKey) index.set(key, others.concat(name));
    }
  }
  return index;
}

function keysOf(name: string): readonly string[] {
  if (name.length < 2 || name.length > DATA_FLOW_LIMITS.maxComparedNameLength) return [];
  const digits = name.replace(/\D/g, '');
  const letters = lettersOf(name).toLowerCase();
  const shorter = Array.from(letters, (_, at) => letters.slice(0, at) + letters.slice(at + 1));
  return [...new Set([letters, withSingleLetters(letters), ...shorter])].map((key) => key + digits);
}

/**
 * Whether two names differ by a typo: one added, missing, replaced or swapped letter. The rules are stricter for short names and
 * for the first and last letter of a word, where such a change often gives a different real word.
 */
function differByTypo(one: string, other: string): boolean {
  const [written = '', shortWritten = ''] = [one, other].map(lettersOf).sort((a, b) => b.length - a.length);
  const [long, short] = [written.toLowerCase(), shortWritten.toLowerCase()];
  if (long === short) return long !== '';
  if (long.length >= 4 && withSingleLetters(long) === withSingleLetters(short)) return true;
  let at = 0;
  while (long[at] === short[at]) at++;
  const isSwapped = long[at] === short[at + 1] && long[at + 1] === short[at];
  if (isSwapped && long.slice(at + 2) === short.slice(at + 2)) return long.length >= 3;
  const isLast = at === long.length - 1;
  const beginsWord = at === 0 || /^\p{Ll}\p{Lu}/u.test(written.slice(at - 1));
  const endsWord = isLast || /^\p{Ll}\p{Lu}/u.test(written.slice(at));
  const isReplaced = long.length === short.length;
  if (endsWord && ENDINGS.test(long.charAt(at) + (isReplaced ? short.charAt(at) : ''))) return false;
  if (long.slice(at + 1) !== short.slice(isReplaced ? at + 1 : at)) return false;
  if (beginsWord) return !isReplaced && !isLast && long.length >= 6;
  return long.length >= (isReplaced ? 6 : 4);
}

/** Converts a name to camel case and removes its digits. For example, `order_id` becomes `orderId`. */
function lettersOf(name: string): string {
  return name.replace(/\d/g, '').replace(/[\s_-]+(.?)/g, (_, letter: string) => letter.toUpperCase());
}

function withSingleLetters(text: string): string {
  return text.replace(/(.)\1+/g, '$1');
}
