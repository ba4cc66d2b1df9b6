/** Comparisons of filters for values that are in memory, with the meaning that they have in SQL. */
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

const ANY = Symbol('*');
const ONE = Symbol('?');

/** Whether a text is like the pattern. The time grows with the lengths of both and no faster, whatever the pattern is. */
export function like(pattern: string): (text: string) => boolean {
  const parts = Array.from(
    pattern.matchAll(/\\(.)|[\s\S]/gsu),
    ([part, escaped]) => escaped ?? (part === '*' ? ANY : part === '?' ? ONE : part),
  );
  return (text) => {
    const characters = Array.from(text);
    let [part, at] = [0, 0];
    // Behind the last `*`, and the character from which on the rest is tried.
    let [behindStar, tried] = [-1, 0];
    while (at < characters.length) {
      if (parts[part] === ANY) {
        part += 1;
        [behindStar, tried] = [part, at];
      } else if (parts[part] === ONE || parts[part] === characters[at]) {
        part += 1;
        at += 1;
      } else if (behindStar >= 0) {
        tried += 1;
        [part, at] = [behindStar, tried];
      } else return false;
    }
    return parts.slice(part).every((rest) => rest === ANY);
  };
}
