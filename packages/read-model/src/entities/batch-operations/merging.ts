/** Merges batch operations from several shards. Each shard has a row with the counts and the state of its own partitions. */
import type { RowOf } from '@grevy/api';
import type { Access } from '@grevy/protocol';
import { added, combined, pageOfCombined } from '../../merging/combined-rows.js';
import type { Shard, Shards } from '../../merging/shards.js';
import type { Filter, Page, Query } from '../../query.js';
import { STATES_BY_PRECEDENCE } from './states.js';

type Operation = RowOf<'batch-operations'>;

const KEY = 'batchOperationKey';
const PAGE_SIZE = 1000;
const PRECEDENCE: readonly unknown[] = STATES_BY_PRECEDENCE;

const withSums = added<Operation>(
  'operationsTotalCount',
  'operationsFailedCount',
  'operationsCompletedCount',
);

export async function findBatchOperation(
  shards: Shards,
  key: string,
  access: Access,
): Promise<Operation | undefined> {
  const found = await Promise.all(
    shards.all.map(({ readModel }) => readModel.find('batch-operations', key, access)),
  );
  const rows: readonly Operation[] = found.filter((row) => row !== undefined);
  return rows.length === 0 ? undefined : rows.reduce(join);
}

/**
 * Searches batch operations in all shards. An operation can have a different state in each shard, and its overall state is
 * derived from those. A filter by state returns the operation only if the overall state matches too.
 */
export async function searchBatchOperations(shards: Shards, query: Query, access: Access): Promise<Page> {
  const matching = await Promise.all(shards.all.map((shard) => everyRow(shard, query.filter, access)));
  const keys = new Set(matching.flat().map(keyOf));
  const others = await Promise.all(
    shards.all.map((shard, index) => {
      const known = new Set(matching[index]?.map(keyOf));
      return rowsWithKeys(
        shard,
        [...keys].filter((key) => !known.has(key)),
        access,
      );
    }),
  );
  const matched = new Map(combined(matching, keyOf, join).map((row) => [keyOf(row), row.state]));
  const byShard = matching.map((rows, index) => [...rows, ...(others[index] ?? [])]);
  const rows = combined(byShard, keyOf, join).filter((row) => row.state === matched.get(keyOf(row)));
  const sort = query.sort.map((by) =>
    by.field === 'operationType' ? { ...by, field: 'batchOperationType' } : by,
  );
  return pageOfCombined(rows, KEY, sort, query.page);
}

function join(one: Operation, other: Operation): Operation {
  const deciding = PRECEDENCE.indexOf(other.state) < PRECEDENCE.indexOf(one.state) ? other : one;
  const endDates = [one.endDate, other.endDate].filter((date) => date !== null);
  return {
    ...withSums(one, other),
    state: deciding.state,
    errors: deciding.errors,
    endDate: endDates.length === 2 ? (endDates.sort()[1] ?? null) : null,
  };
}

function keyOf(row: Operation): string {
  return row.batchOperationKey;
}

async function rowsWithKeys(
  shard: Shard,
  keys: readonly string[],
  access: Access,
): Promise<readonly Operation[]> {
  const rows: Operation[] = [];
  for (let first = 0; first < keys.length; first += PAGE_SIZE) {
    const comparison = { operator: '$in', value: keys.slice(first, first + PAGE_SIZE) } as const;
    rows.push(...(await everyRow(shard, { kind: 'field', field: KEY, comparison }, access)));
  }
  return rows;
}

/** Reads all matching operations of a shard. People start batch operations one by one, so there are few of them. */
async function everyRow({ readModel }: Shard, filter: Filter, access: Access): Promise<readonly Operation[]> {
  const rows: Operation[] = [];
  for (let from = 0; from === rows.length; from += PAGE_SIZE) {
    const page = { kind: 'offset', from, limit: PAGE_SIZE } as const;
    rows.push(...(await readModel.search('batch-operations', { filter, sort: [], page }, access)).items);
  }
  return rows;
}
