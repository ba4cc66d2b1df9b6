/**
 * The order of rows from several read models: that of SQLite in each of them, and for equal places the order of the read
 * models. A place is the cursor of a row there; the cursor of a merged page also has the number of the read model and the
 * direction of the last value.
 */
import { QueryError, type PageRequest } from '../query.js';
import { cursorText, cursorValues } from '../search/cursor.js';
import { compareValues } from '../search/value-order.js';
import type { SqlValue } from '../storage/sqlite.js';

export interface Place {
  readonly values: readonly SqlValue[];
  /** Number of the read model. */
  readonly shard: number;
}

/** A place with which a search begins. */
export interface StartPlace extends Place {
  /** Whether the last value descends where nobody looks backwards. */
  readonly isLastDescending: boolean;
}

export class PlaceOrder {
  /** Taken from the first page. */
  #isDescending: readonly boolean[] = [];

  constructor(private readonly isBackwards: boolean) {}

  /** What every page of the search says. */
  set isDescending(directions: readonly boolean[]) {
    this.#isDescending = directions;
  }

  /** @throws {QueryError} */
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

  /** Where the rows behind the start of a search begin in one of the read models. */
  requestFrom(start: StartPlace, shard: number, limit: number): PageRequest {
    const isBehindEqual = this.isBackwards ? shard >= start.shard : shard <= start.shard;
    if (isBehindEqual) return this.requestBehind(start, limit);
    // A row at the very same place comes later. The last value is a whole number that tells all rows apart.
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
