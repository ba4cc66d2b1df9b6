/** The search for the open tasks of one partition that fall due within a span of time. It reads only their part of an index. */
import { keyToText, makeKey, MAX_KEY_COUNTER } from '@grevy/protocol';
import type { Comparison, Filter, Query } from '../../query.js';
import { WORKABLE_STATES } from './row.js';

export interface DueSpan {
  readonly partitionId: number;
  /** The start of the span. Tasks that are due exactly at `dueMs` are included only if their key is higher than `taskKey`. */
  readonly after: { readonly dueMs: number; readonly taskKey?: string | undefined };
  /** The latest due date that the query includes. */
  readonly untilMs: number;
  readonly limit: number;
}

type Range = '$gt' | '$gte' | '$lte';

const where = (field: string, comparison: Comparison): Filter => ({ kind: 'field', field, comparison });
const due = (operator: Range, value: number) => where('indexedDueMs', { operator, value });
const key = (operator: Range, value: string) => where('unindexedKey', { operator, value });

/** A query of `user-tasks`, in the order of due dates and keys. */
export function dueTasksQuery({ partitionId, after, untilMs, limit }: DueSpan): Query {
  const laterKeys = after.taskKey === undefined ? [] : [key('$gt', after.taskKey)];
  const filters: readonly Filter[] = [
    where('completionDate', { operator: '$exists', value: false }),
    where('state', { operator: '$in', value: WORKABLE_STATES }),
    // The search is limited to the partition's range of keys, because a single broker keeps the tasks of all its partitions in
    // one read model.
    key('$gte', keyToText(makeKey(partitionId, 0))),
    key('$lte', keyToText(makeKey(partitionId, MAX_KEY_COUNTER))),
    due('$gte', after.dueMs),
    due('$lte', untilMs),
    { kind: 'any', filters: [due('$gt', after.dueMs), ...laterKeys] },
  ];
  return {
    filter: { kind: 'all', filters },
    sort: [{ field: 'dueDate', order: 'ASC' }],
    page: { kind: 'offset', from: 0, limit },
    maxTotal: 0,
  };
}
