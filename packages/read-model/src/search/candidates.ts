/**
 * The candidates are the rows that match the simpler conditions of a filter, such as the instances of one day. If they are few,
 * the other conditions are checked for each of them, so that the search does not grow with the rest of the history (ADR 189).
 */
import { MAX_FEW_CANDIDATES } from '../limits.js';
import { IS_READ, withinRows } from '../storage/long-search.js';
import type { Database } from '../storage/sqlite.js';
import { countOf } from './count.js';
import type { Condition } from './field.js';
import { ALWAYS, join } from './sql-conditions.js';

/** How the conditions on variables and other related rows are to be built. */
export interface Plan {
  /** The rows that can still be results of the search. A further condition only has to be correct for these rows. */
  readonly candidates: Candidates;
  /**
   * Whether the search should first look up the matching related rows, such as variables, even if there are many. If false, it
   * looks them up first only if there are few. In both cases it tests the candidate rows one by one instead if that is cheaper.
   */
  readonly isLookingUp: boolean;
}

export class Candidates {
  #few: { readonly count: number | undefined } | undefined;

  constructor(
    private readonly database: Database,
    private readonly table: string,
    private readonly condition: Condition,
  ) {}

  /** The number of candidates if they are few, and otherwise undefined. They are counted at the first use. */
  get fewCount(): number | undefined {
    return (this.#few ??= { count: this.countWithin(MAX_FEW_CANDIDATES) }).count;
  }

  /** Counts the candidates, or returns undefined if that takes reading more than this many rows. */
  countWithin(rows: number): number | undefined {
    if (this.condition.sql === ALWAYS.sql) return undefined;
    return withinRows(rows, () => countOf(this.database, this.select('1')));
  }

  select(column: string): Condition {
    const { sql, parameters } = this.condition;
    return { sql: `SELECT ${column} FROM ${this.table} WHERE ${IS_READ} AND ${sql}`, parameters };
  }

  /**
   * Returns the candidate rows that also meet these conditions. A condition that has to be tested row by row is ignored, because
   * counting its matches would cost as much as the whole search.
   */
  narrowedBy(conditions: readonly Condition[]): Candidates {
    const added = conditions.filter(({ sql, triesRows }) => sql !== ALWAYS.sql && triesRows !== true);
    if (added.length === 0) return this;
    return new Candidates(this.database, this.table, join([this.condition, ...added], 'AND'));
  }
}

export function triesManyRows({ triesRows, hasFewCandidates }: Condition): boolean {
  return triesRows === true && hasFewCandidates !== true;
}

/**
 * Whether a search with this condition must read all variables that have the searched name, because no index can narrow them
 * down.
 */
export function isScan(condition: Condition): boolean {
  return condition.isBroad === true && triesManyRows(condition);
}
