/** The types of a search query and of the page that it returns. */
import type { Filter, Json, PageRequest, ResourceKind, SortField } from '@grevy/api';
import { QUERY_TIMEOUT_MS } from './limits.js';

export type { Comparison, Filter, Json, PageRequest, SortField } from '@grevy/api';

/** A row of any kind. `RowOf<Kind>` has the fields of a specific kind. */
export type Row = { readonly [field: string]: Json };

export type EntityKind = ResourceKind;

export interface Query {
  readonly filter: Filter;
  readonly sort: readonly SortField[];
  readonly page: PageRequest;
  /** Whether the page includes the cursor of every item, so that it can be merged with other pages. */
  readonly hasPlaces?: true;
  /** The number at which counting stops, for callers that do not need the exact total. */
  readonly maxTotal?: number;
  /**
   * Whether the caller accepts an incomplete total count, because it only displays the count. A search then stops when its page
   * is full if counting would read the whole history, and it does not continue counting in the background.
   */
  readonly isTotalOptional?: true;
  /** Limits the search to this many of the newest rows, if the entity defines `newestFirst`. */
  readonly searchDepth?: number | undefined;
  /**
   * A hint that the caller needs only the rows of the process instances that this other search finds. A read model may ignore the
   * hint.
   */
  readonly neededFor?: { readonly kind: EntityKind; readonly filter: Filter };
  /** If set, the search returns the variables as they were when the given user task ended. */
  readonly atEndOf?: { readonly userTaskKey: string; readonly hasWholeValues: boolean };
}

export interface Page<Item = Row> {
  readonly items: readonly Item[];
  readonly totalItems: number;
  /** Whether there are more than `totalItems` rows, because counting stopped early. */
  readonly hasMoreTotalItems: boolean;
  /** The opaque cursor of the first item, or null for an empty page. */
  readonly startCursor: string | null;
  readonly endCursor: string | null;
  /** The cursors of all items. They are present only if the query has `hasPlaces`. */
  readonly places?: Places;
  /**
   * If the search stopped at the query's `searchDepth`, the time of the newest row that it did not examine. Older matches may be
   * missing.
   */
  readonly unsearchedMs?: number;
}

/** The positions of a page's items in the sort order. */
export interface Places {
  /** The cursor of each item. */
  readonly cursors: readonly string[];
  /** For each sort field of a cursor, whether its values descend from one page to the next. */
  readonly isDescending: readonly boolean[];
}

export class QueryError extends Error {
  override readonly name = 'QueryError';
}

const LIMIT_MESSAGES = {
  DEADLINE_EXCEEDED:
    `The query did not finish within ${QUERY_TIMEOUT_MS / 1000} s. Narrow it by a period (started:), a state (state:active) ` +
    'or a process, or search for the whole value of a variable.',
  RESOURCE_EXHAUSTED: 'The open queries of this caller take too much memory. Please try again later.',
  CANCELLED: 'The query was stopped, because its caller has gone.',
} as const;

/**
 * The error for a valid query that has timed out, or whose caller has disconnected or has too many queries in progress. The query
 * is not retried on another replica.
 */
export class QueryLimitError extends QueryError {
  constructor(readonly status: keyof typeof LIMIT_MESSAGES) {
    super(LIMIT_MESSAGES[status]);
  }
}
