/** Finds any of many strings in a text. Messages shorten long values, so the beginning of a long string is found too. */
import { append } from '@grevy/protocol/grouping';
import {
  MASKED_PREFIX_LENGTH,
  MAX_MASKED_WORD_LENGTH,
  MAX_SEPARATELY_SEARCHED_VALUES,
  MIN_MASKED_VALUE_LENGTH,
} from '../limits.js';

const WORD_CHARACTER = /[\p{L}\p{N}]/u;

/** The character that ends a truncated text, possibly in the middle of a string. */
const ELLIPSIS = '…';

export type Span = readonly [from: number, until: number];

export function prefixOf(value: string): string {
  return value.slice(0, MASKED_PREFIX_LENGTH);
}

export class TextFinder {
  /**
   * The strings by their prefix. Each list is sorted for binary search, because thousands of strings may have the same prefix.
   */
  readonly #byPrefix = new Map<string, string[]>();
  readonly #prefixLengths: readonly number[];
  /** The first characters of each string, which rule out most positions of a text at once. */
  readonly #initials = new Set<string>();
  /** All strings in sorted order. The list is empty unless `findsCutStrings` is set. */
  readonly #sorted: readonly string[];

  /**
   * Indexes the strings to search for.
   * @param findsCutStrings whether to also find a string that was cut off within its first `MASKED_PREFIX_LENGTH` characters and
   * is followed by an ellipsis
   */
  constructor(values: readonly string[], { findsCutStrings = false } = {}) {
    const sorted = [...new Set(values)].sort();
    this.#sorted = findsCutStrings ? sorted : [];
    for (const value of sorted) {
      if (value.length < MIN_MASKED_VALUE_LENGTH) continue;
      append(this.#byPrefix, prefixOf(value), value);
      this.#initials.add(value.slice(0, MIN_MASKED_VALUE_LENGTH));
    }
    this.#prefixLengths = [...new Set([...this.#byPrefix.keys()].map(({ length }) => length))];
  }

  get isEmpty(): boolean {
    return this.#initials.size === 0;
  }

  isIn(text: string): boolean {
    return this.mayBeIn(text) && this.spansIn(text).next().done !== true;
  }

  /**
   * A quick check that returns false only if the text contains none of the strings. It looks for their prefixes with `includes`,
   * which is fast for a few prefixes. With many prefixes, it simply returns true.
   */
  mayBeIn(text: string): boolean {
    if (this.#initials.size > MAX_SEPARATELY_SEARCHED_VALUES) return true;
    for (const initial of this.#initials) if (text.includes(initial)) return true;
    return false;
  }

  /** Yields the spans of the text that match one of the strings. Spans come in ascending order, and may overlap. */
  *spansIn(text: string): Generator<Span, undefined> {
    let until = 0;
    for (let at = 0; at < text.length && !this.isEmpty; at += 1) {
      const length = this.#longestAt(text, at);
      if (length === 0 || at + length <= until) continue;
      until = at + length;
      yield [at, until];
      at = Math.max(at, until - MASKED_PREFIX_LENGTH);
    }
  }

  /** Yields each indexed prefix that occurs in the text, including prefixes that lie within a longer match. */
  *prefixesIn(text: string): Generator<string> {
    for (let at = 0; at < text.length; at += 1)
      if (this.#mayBeginAt(text, at)) yield* this.#prefixesAt(text, at);
  }

  /**
   * Finds each place in the text where an indexed string seems to begin, judging by its prefix. For each place, it yields the
   * text from there on for as long as it agrees with an indexed string.
   */
  *matchesIn(text: string): Generator<string> {
    for (let at = 0; at < text.length; at += 1) {
      if (!this.#mayBeginAt(text, at)) continue;
      for (const prefix of this.#prefixesAt(text, at)) yield this.commonStart(text, at, prefix);
    }
  }

  /**
   * Returns the longest part of the text, starting at `at`, that is also the beginning of an indexed string. Only strings with
   * the given `prefix` are considered.
   */
  commonStart(text: string, at = 0, prefix = prefixOf(text)): string {
    return text.slice(at, at + longestCommonStart(this.#byPrefix.get(prefix) ?? [], text, at));
  }

  #mayBeginAt(text: string, at: number): boolean {
    return this.#initials.has(text.slice(at, at + MIN_MASKED_VALUE_LENGTH));
  }

  #prefixesAt(text: string, at: number): readonly string[] {
    return this.#prefixLengths
      .map((length) => text.slice(at, at + length))
      .filter((prefix) => this.#byPrefix.has(prefix))
      .filter(({ length }) => length > MAX_MASKED_WORD_LENGTH || isWholeWord(text, at, length));
  }

  #longestAt(text: string, at: number): number {
    if (!this.#mayBeginAt(text, at)) return 0;
    const lengths = this.#prefixesAt(text, at).map((prefix) =>
      longestCommonStart(this.#byPrefix.get(prefix) ?? [], text, at),
    );
    const common = longestCommonStart(this.#sorted, text, at);
    return Math.max(text[at + common] === ELLIPSIS ? common : 0, ...lengths);
  }
}

/**
 * Returns the length of the longest prefix that the text from `at` on shares with any of the sorted strings. A binary search is
 * enough, because the best match is one of the two strings between which the text would be sorted.
 */
function longestCommonStart(sorted: readonly string[], text: string, at: number): number {
  let longest = 0;
  for (let low = 0, high = sorted.length; low < high;) {
    const middle = (low + high) >>> 1;
    const value = sorted[middle] ?? '';
    let length = 0;
    while (length < value.length && value[length] === text[at + length]) length += 1;
    longest = Math.max(longest, length);
    if ((value[length] ?? '') < (text[at + length] ?? '')) low = middle + 1;
    else high = middle;
  }
  return longest;
}

function isWholeWord(text: string, at: number, length: number): boolean {
  return !WORD_CHARACTER.test((text[at - 1] ?? '') + (text[at + length] ?? ''));
}
