/** Evaluates the comparisons of search filters on values in memory, with the same meaning as in SQL. */
import { PATTERN_STEPS_PER_REPORT } from '../limits.js';
import type { Comparison, Json } from './query.js';

export function holds(value: Json, comparison: Comparison): boolean {
  switch (comparison.operator) {
    case '$eq':
      return value === comparison.value;
    case '$neq':
      return value !== comparison.value;
    case '$exists':
      return (value !== null) === comparison.value;
    case '$in':
      return comparison.value.some((each) => each === value);
    case '$notIn':
      return !comparison.value.some((each) => each === value);
    case '$like':
      return typeof value === 'string' && like(comparison.value)(value);
    case '$gt':
      return value !== null && compared(value, comparison.value) > 0;
    case '$gte':
      return value !== null && compared(value, comparison.value) >= 0;
    case '$lt':
      return value !== null && compared(value, comparison.value) < 0;
    case '$lte':
      return value !== null && compared(value, comparison.value) <= 0;
  }
}

export function compared(one: Json, other: Json): number {
  if (typeof one === 'number' && typeof other === 'number') return one - other;
  const [first, second] = [String(one ?? ''), String(other ?? '')];
  return first < second ? -1 : first > second ? 1 : 0;
}

/** A parsed pattern consists of code points and of these two markers, which stand for `*` and `?`. */
const ANY = -1;
const ONE = -2;

const codePointOf = (character: string): number => character.codePointAt(0) ?? 0;

/** A callback that receives the number of characters compared since its last call. It may throw to abort the comparison. */
export type CountSteps = (steps: number) => void;

/**
 * Returns a function that tests whether a text matches a pattern with the wildcards `*` and `?`. A test normally takes linear
 * time. If the pattern has a `?` after a `*`, the time can grow to the pattern's length times the text's length.
 */
export function like(pattern: string, countSteps?: CountSteps): (text: string) => boolean {
  const parts = Array.from(pattern.matchAll(/\\(.)|[\s\S]/gsu), ([part, escaped]) =>
    part === '*' ? ANY : part === '?' ? ONE : codePointOf(escaped ?? part),
  );
  const fallbacks = fallbacksOf(parts);
  const lastRequired = parts.findLastIndex((part) => part !== ANY);
  return (text) => {
    const codePoints = /[\ud800-\udbff]/.test(text) ? Array.from(text, codePointOf) : undefined;
    const { length } = codePoints ?? text;
    let [part, at, behindStar, steps] = [0, 0, -1, 0];
    while (at < length && behindStar < parts.length) {
      if (++steps % PATTERN_STEPS_PER_REPORT === 0) countSteps?.(PATTERN_STEPS_PER_REPORT);
      const fallback = fallbacks[part] ?? -1;
      if (parts[part] === ANY) behindStar = ++part;
      else if (parts[part] === ONE || parts[part] === (codePoints?.[at] ?? text.charCodeAt(at))) {
        part += 1;
        at += 1;
      } else if (behindStar < 0) break;
      else if (fallback >= 0) part = fallback;
      else {
        at += 1 - (part - behindStar);
        part = behindStar;
      }
    }
    countSteps?.(Math.max(steps % PATTERN_STEPS_PER_REPORT, text.length - at));
    return behindStar === parts.length || (at === length && part > lastRequired);
  };
}

/**
 * Returns the failure function of the Knuth-Morris-Pratt algorithm: for each position in the pattern, the position at which
 * matching continues after a mismatch. There is none (-1) directly after a `*`, and between a `?` and the next `*`.
 */
function fallbacksOf(parts: readonly number[]): readonly number[] {
  const fallbacks = [-1];
  let literalStart = -1;
  parts.forEach((part, index) => {
    if (part === ANY || part === ONE) literalStart = part === ANY ? index + 1 : -1;
    let border = fallbacks[index] ?? -1;
    while (border >= 0 && parts[border] !== part) border = fallbacks[border] ?? -1;
    fallbacks.push(part === ANY || literalStart < 0 ? -1 : Math.max(literalStart, border + 1));
  });
  return fallbacks;
}
