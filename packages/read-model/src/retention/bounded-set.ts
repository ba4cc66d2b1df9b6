/** Collects the process instances that one transaction removes. A search may wait for that transaction, so its rows are bounded. */
import { BYTES_PER_REMOVED_ROW, INSTANCES_PER_CLEANUP, ROWS_PER_REMOVAL } from '../limits.js';
import type { Tables } from '../projection/tables.js';
import { variablesOf } from '../storage/variables/relations.js';

/**
 * Returns SQL that counts rows, weighted by their size. A row with a long text counts as several rows, because deleting it
 * overwrites each of its database pages.
 */
const rowsWith = (bytes: string): string => `total(1 + (${bytes}) / ${BYTES_PER_REMOVED_ROW})`;

/**
 * SQL that estimates the number of rows of the process instance `?1`. It counts only some tables, because the others grow in
 * proportion to them.
 */
const SIZES = {
  history: `SELECT 1 + (SELECT count(*) FROM elementInstances WHERE instance = ?1)
    + (SELECT count(*) FROM commands WHERE instance = ?1)
    + (SELECT ${rowsWith('octet_length(inputs) + octet_length(rules) + octet_length(result)')} FROM decisionInstances WHERE instance = ?1)
    + (SELECT ${rowsWith('octet_length(value)')}
        + total((SELECT ${rowsWith('octet_length(value)')} FROM formerValues WHERE variable = v.key))
        + total(iif(isTruncated, (SELECT ${rowsWith('octet_length(value)')} FROM largeValues WHERE key = v.key)
          + (SELECT ${rowsWith('octet_length(item)')} FROM listItems WHERE variable = v.key), 0))
      FROM ${variablesOf('= ?1', 'v')}) AS size`,
  audit: 'SELECT 1 + count(*) AS size FROM auditLog WHERE instance = ?1',
};

export interface SetBound {
  readonly instances: number;
  readonly rows: number;
}

export const USUAL_BOUND: SetBound = { instances: INSTANCES_PER_CLEANUP, rows: ROWS_PER_REMOVAL };

export class BoundedSet {
  readonly keys: number[] = [];
  #rows = 0;
  #isFull = false;

  constructor(
    private readonly tables: Tables,
    private readonly kind: keyof typeof SIZES,
    private readonly bound = USUAL_BOUND,
  ) {}

  /** The number of further instances that the set can take. */
  get room(): number {
    return this.#isFull ? 0 : this.bound.instances - this.keys.length;
  }

  /**
   * Adds process instances to the set until its limit of instances or rows is reached. The first instance is always added, even
   * if it alone has too many rows, because an instance cannot be removed in parts.
   */
  fill(candidates: readonly { readonly key: number }[]): void {
    const size = this.tables.statements.prepared<{ size: number }>(SIZES[this.kind]);
    for (const { key } of candidates.slice(0, this.room)) {
      this.#rows += size.get(key)?.size ?? 0;
      this.#isFull = this.keys.length > 0 && this.#rows > this.bound.rows;
      if (this.#isFull) return;
      this.keys.push(key);
    }
  }
}
