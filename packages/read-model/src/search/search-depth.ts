/**
 * Limits a search to the newest rows, for the conditions that no index serves (ADR 189). The caller learns how far back the result
 * is complete, and can repeat the search with a greater depth.
 */
import type { Filter, Query } from '../query.js';
import type { Database } from '../storage/sqlite.js';
import type { Searchable } from './searchable.js';
import { hasTag } from './tags.js';

export interface LimitedSearch {
  readonly entity: Searchable;
  /** The time of the newest row that the search depth excludes from the search. It is undefined if all rows are searched. */
  readonly unsearchedMs?: number;
}

export function withinDepth(database: Database, entity: Searchable, query: Query): LimitedSearch {
  const { filter, searchDepth } = query;
  const { newestFirst } = entity;
  if (searchDepth === undefined || newestFirst === undefined) return { entity };
  const { time, rows, limits } = newestFirst;
  if (limits === 'tags' && !searchesTags(filter)) return { entity };
  const unsearchedMs = database
    .prepare<{ ms: number }>(`SELECT ${time} AS ms FROM ${rows} ORDER BY ${time} DESC LIMIT 1 OFFSET ?`)
    .get(searchDepth)?.ms;
  if (unsearchedMs === undefined) return { entity };
  const isRecent = `${time} > ${unsearchedMs}`;
  const limited: Partial<Searchable> =
    limits === 'tags'
      ? { tagsOnlyOf: isRecent, special: { ...entity.special, tags: (tag) => hasTag(tag, isRecent) } }
      : { only: entity.only === undefined ? isRecent : `${entity.only} AND ${isRecent}` };
  return { entity: { ...entity, ...limited }, unsearchedMs };
}

/** Whether a filter searches tags. A search for a value that names no variable path counts too, because it may match a tag. */
function searchesTags(filter: Filter): boolean {
  if ('filters' in filter) return filter.filters.some(searchesTags);
  return filter.kind === 'value'
    ? filter.path === undefined
    : filter.kind === 'field' && filter.field === 'tags';
}
