/**
 * Searches a column that refers to a key but has no index. It first looks up the process instance that the key belongs to, and
 * then reads only that instance's rows, because every large table is indexed by process instance.
 */
import { compare } from '../search/field-condition.js';
import { type Field, key } from '../search/field.js';
import { join } from '../search/sql-conditions.js';
import { KEYS_PER_PARTITION } from '../storage/column-values.js';

interface Referral {
  /** SQL that selects the process instance of the key `?1` as `instance`. */
  readonly owner: string;
  /**
   * Returns an SQL condition that can use an index. It is true for every row that refers to an entity of this process instance.
   */
  readonly ofInstance: (instance: number) => string;
  /**
   * Whether a referring row always has a key of the same partition as the key that it refers to. A search can then be limited to
   * that partition's keys.
   */
  readonly sharesPartition: boolean;
}

export function ownerIn(table: string, keyColumn = 'key'): string {
  return `SELECT instance FROM ${table} WHERE ${keyColumn} = ?1`;
}

/**
 * Defines a search field for a column that holds another entity's key. A search for one key first looks up that entity's process
 * instance, and then reads only the rows of that instance. If the entity is gone or belongs to no instance, the search scans the
 * table.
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
