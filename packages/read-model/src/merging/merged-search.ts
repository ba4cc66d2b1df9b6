/** Runs a search over several read models. Each returns its rows in order, and a merge of these sorted lists gives the page. */
import type { Access } from '@grevy/protocol';
import { MAX_PAGE_SIZE } from '../limits.js';
import type { EntityKind, Page, PageRequest, Query, Row } from '../query.js';
import { assembleResult } from '../result-size.js';
import { cursorValues } from '../search/cursor.js';
import { refuseLimit } from '../search/limit.js';
import type { Shard } from './shards.js';
import { type Place, PlaceOrder, type StartPlace } from './place-order.js';

interface PlacedRow {
  readonly row: Row;
  readonly place: Place;
}

/**
 * Returns one page of the shards' merged rows.
 * @throws {QueryError} for an invalid query
 */
export async function mergedSearch(
  shards: readonly Shard[],
  kind: EntityKind,
  query: Query,
  access: Access,
): Promise<Page> {
  const { page } = query;
  refuseLimit(page.limit);
  const isBackwards = page.kind === 'before';
  const order = new PlaceOrder(isBackwards);
  const skipped = page.kind === 'offset' ? page.from : 0;
  const start = page.kind === 'offset' ? undefined : order.fromCursor(page.cursor);
  const sources = shards.map((shard, index) => new RowSource({ shard, index, kind, query, access, order }));
  const pageLimit = Math.min(skipped + page.limit, MAX_PAGE_SIZE);
  const totals = await assembleResult(access, (count) =>
    Promise.all(sources.map((source) => source.begin(start, pageLimit).then(count))),
  );
  const found: PlacedRow[] = [];
  for (let count = 0; found.length < page.limit; count += 1) {
    const next = await nextOf(sources, order);
    if (next === undefined) break;
    if (count >= skipped) found.push(next);
  }
  if (isBackwards) found.reverse();
  const cursorOf = (row: PlacedRow | undefined) => (row === undefined ? null : order.toCursor(row.place));
  const unsearched = totals.flatMap(({ unsearchedMs }) => unsearchedMs ?? []);
  return {
    ...(unsearched.length > 0 && { unsearchedMs: Math.max(...unsearched) }),
    items: found.map(({ row }) => row),
    totalItems: totals.reduce((sum, { totalItems }) => sum + totalItems, 0),
    hasMoreTotalItems: totals.some(({ hasMoreTotalItems }) => hasMoreTotalItems),
    startCursor: cursorOf(found[0]),
    endCursor: cursorOf(found.at(-1)),
  };
}

async function nextOf(sources: readonly RowSource[], order: PlaceOrder): Promise<PlacedRow | undefined> {
  let first: RowSource | undefined;
  for (const source of sources) {
    await source.fill();
    if (source.next === undefined) continue;
    if (first?.next === undefined || order.compare(source.next.place, first.next.place) < 0) first = source;
  }
  return first?.take();
}

interface RowSourceOptions {
  readonly shard: Shard;
  readonly index: number;
  readonly kind: EntityKind;
  readonly query: Query;
  readonly access: Access;
  readonly order: PlaceOrder;
}

/** The rows of one read model, page by page. */
class RowSource {
  #rows: readonly PlacedRow[] = [];
  #taken = 0;
  #limit = 0;
  #hasMore = true;

  constructor(private readonly options: RowSourceOptions) {}

  get next(): PlacedRow | undefined {
    return this.#rows[this.#taken];
  }

  begin(start: StartPlace | undefined, limit: number): Promise<Page> {
    this.#limit = limit;
    const { order, index } = this.options;
    return this.#read(
      start === undefined ? { kind: 'offset', from: 0, limit } : order.requestFrom(start, index, limit),
    );
  }

  /** Reads the next page if the current one is used up, so that `next` is defined unless no rows are left. */
  async fill(): Promise<void> {
    const last = this.#rows.at(-1);
    if (this.next !== undefined || !this.#hasMore || last === undefined) return;
    await this.#read(this.options.order.requestBehind(last.place, this.#limit));
  }

  take(): PlacedRow | undefined {
    const { next } = this;
    this.#taken += 1;
    return next;
  }

  async #read(page: PageRequest): Promise<Page> {
    const { shard, index, kind, query, access, order } = this.options;
    const found = await shard.readModel.search(kind, { ...query, page, hasPlaces: true }, access);
    const { cursors = [], isDescending = [] } = found.places ?? {};
    order.isDescending = isDescending;
    const rows = found.items.map((row, at) => {
      const values = cursorValues(cursors[at] ?? '', isDescending.length);
      return { row, place: { values, shard: index } };
    });
    this.#rows = page.kind === 'before' ? rows.reverse() : rows;
    this.#taken = 0;
    this.#hasMore = rows.length === page.limit;
    return found;
  }
}
