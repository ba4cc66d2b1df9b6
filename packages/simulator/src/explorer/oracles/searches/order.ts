/** Computes the expected order of a search's results (spec 20 §4). */
import type { Json } from '../../product.js';
import type { SearchRules } from './entity.js';
import { fieldOf } from './filter.js';
import { type Item, textIn } from './item.js';

export type Sort = readonly { readonly field: string; readonly order: 'ASC' | 'DESC' }[];

const ENUMERATED = /^[A-Z][A-Z_]+$/;

/** Compares two items by the sort criteria. Ties are broken by key, in the direction of the last criterion. */
export function compareItems(one: Item, other: Item, sort: Sort, { key, nullsLast }: SearchRules): number {
  const byKey = key === undefined ? [] : [{ field: key, order: sort.at(-1)?.order ?? 'ASC' }];
  for (const { field, order } of [...sort, ...byKey]) {
    const [left, right] = [fieldOf(one, field), fieldOf(other, field)];
    if (left === right) continue;
    if (nullsLast?.includes(field) === true && (left === null || right === null))
      return left === null ? 1 : -1;
    // Any order of enumeration values is accepted, because the server sorts them in an order of its own, and not alphabetically.
    if ([left, right].every((value) => ENUMERATED.test(textIn(value)))) return -1;
    return compareValues(left, right, field) * (order === 'ASC' ? 1 : -1);
  }
  return 0;
}

function compareValues(left: Json, right: Json, field: string): number {
  if (left === null || right === null) return left === null ? -1 : 1;
  if (typeof left !== 'string') return Number(left) - Number(right);
  const isKey = (text: string) => field.endsWith('Key') && field !== 'correlationKey' && /^\d/.test(text);
  // The key of a decision instance has two numbers, as in `KEY-1`, which are compared one after the other.
  const padded = (key: string) => key.replace(/\d+/g, (digits) => digits.padStart(25, '0'));
  const bytesOf = (text: string) => Buffer.from(isKey(text) ? padded(text) : text);
  return Buffer.compare(bytesOf(left), bytesOf(textIn(right)));
}
