/**
 * Finds the rows that refer to a key, although their column has no index. The row with that key names its process instance, and
 * every large table has an index of process instances.
 */
import { compare } from '../search/field-condition.js';
import { type Field, key } from '../search/field.js';
import { join } from '../search/sql-conditions.js';
import { KEYS_PER_PARTITION } from '../storage/column-values.js';

interface Referral {
  /** SQL that selects the process instance of the key `?1` as `instance`. */
  readonly owner: string;
  /** Returns an indexed condition that is true for all rows that refer to a key of this instance. */
  readonly ofInstance: (instance: number) => string;
  /** Whether the referring rows have their keys from the same partition. A shard that lacks that partition then reads nothing. */
  readonly sharesPartition: boolean;
}

export function ownerIn(table: string, keyColumn = 'key'): string {
  return `SELECT instance FROM ${table} WHERE ${keyColumn} = ?1`;
}

/**
 * Returns a key field that narrows an equality search to the key's process instance. The rows are scanned if the key's own row is
 * gone, or belongs to no instance.
 */
export function referringKey(source: string, { owner, ofInstance, sharesPartition }: Referral): Field {
  const field = key(source);
  return {
    ...field,
    compared(comparison, database, name) {
      const condition = compare(database, field, name, comparison);
      if (comparison.operator !== '$eq') return condition;
      const referred = field.toSql(comparison.value, name);
      if (typeof referred !== 'number') return condition;
      const found = database.prepare<{ instance: number | null }>(owner).get(referred);
      const within = (sql: string) => join([{ sql, parameters: [] }, condition], 'AND');
      if (found !== undefined)
        return found.instance === null ? condition : within(ofInstance(found.instance));
      const first = referred - (referred % KEYS_PER_PARTITION);
      return sharesPartition
        ? within(`key BETWEEN ${first} AND ${first + KEYS_PER_PARTITION - 1}`)
        : condition;
    },
  };
}
