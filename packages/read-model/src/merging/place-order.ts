/**
 * Defines the order in which the rows of several read models are merged: as SQLite sorts them, with ties broken by the index of
 * the read model. A `Place` is a row's position in that order, and serves as the cursor of a merged page.
 */
import { QueryError, type PageRequest } from '../query.js';
import { cursorText, cursorValues } from '../search/cursor.js';
import { compareValues } from '../search/value-order.js';
import type { SqlValue } from '../storage/sqlite.js';

export interface Place {
  readonly values: readonly SqlValue[];
  /** The index of the read model among the shards. */
  readonly shard: number;
}

/** The position in the merged order after which a page begins. */
export interface StartPlace extends Place {
  /** Whether the last sort value is in descending order when paging forwards. */
  readonly isLastDescending: boolean;
}

export class PlaceOrder {
  /** The direction of each sort value, taken from the first page. */
  #isDescending: readonly boolean[] = [];

  constructor(private readonly isBackwards: boolean) {}

  /** Sets for each sort criterion whether it is descending. All pages of a search report the same directions. */
  set isDescending(directions: readonly boolean[]) {
    this.#isDescending = directions;
  }

  /**
   * Parses the cursor of a merged page.
   * @throws {QueryError} for an invalid cursor
   */
  fromCursor(cursor: string): StartPlace {
    const values = cursorValues(cursor, undefined);
    const [shard, last] = values.slice(-2);
    if (typeof shard !== 'number') throw new QueryError('The cursor does not belong to this search.');
    return { values: values.slice(0, -2), shard, isLastDescending: last === 1 };
  }

  toCursor({ values, shard }: Place): string {
    const isLastDescending = (this.#isDescending.at(-1) ?? false) !== this.isBackwards;
    return cursorText([...values, shard, isLastDescending ? 1 : 0]);
  }

  /** Returns the page request for one shard's rows that follow `start` in the merged order of all shards. */
  requestFrom(start: StartPlace, shard: number, limit: number): PageRequest {
    const isBehindEqual = this.isBackwards ? shard >= start.shard : shard <= start.shard;
    if (isBehindEqual) return this.requestBehind(start, limit);
    // Rows with equal sort values are ordered by shard, and this shard comes after the cursor's shard. So its row with exactly
    // the cursor's values belongs to the page. To include that row, move the cursor's last value, a unique integer, back by one.
    const step = start.isLastDescending === this.isBackwards ? -1 : 1;
    const last = Number(start.values.at(-1)) + step;
    return this.requestBehind({ ...start, values: [...start.values.slice(0, -1), last] }, limit);
  }

  requestBehind({ values }: Place, limit: number): PageRequest {
    return { kind: this.isBackwards ? 'before' : 'after', cursor: cursorText(values), limit };
  }

  compare(one: Place, other: Place): number {
    for (const [index, isDescending] of this.#isDescending.entries()) {
      const difference = compareValues(one.values[index] ?? null, other.values[index] ?? null);
      if (difference !== 0) return isDescending ? -difference : difference;
    }
    return this.isBackwards ? other.shard - one.shard : one.shard - other.shard;
  }
}
