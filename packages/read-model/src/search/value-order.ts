/** Orders values in JavaScript, for the cases in which SQLite does not sort them. */
import type { SqlValue } from '../storage/sqlite.js';

/** Compares two values as SQLite does: null comes first, then numbers, then strings by their bytes. */
export function compareValues(one: SqlValue, other: SqlValue): number {
  if (typeof one === 'number' && typeof other === 'number') return one - other;
  if (typeof one === 'string' && typeof other === 'string') {
    return one === other ? 0 : Buffer.compare(Buffer.from(one), Buffer.from(other));
  }
  return rankOf(one) - rankOf(other);
}

function rankOf(value: SqlValue): number {
  return value === null ? 0 : typeof value === 'string' ? 2 : 1;
}
