/**
 * The interface to the current state and the history: everything that `/v2`, the monitor and the command line read. SQLite in the
 * server's process implements it, but so may another database or the merged results of several brokers. It therefore contains
 * nothing that only one implementation can do.
 *
 * Rows are what the API returns: plain JSON with the field names of the contract (reference: REST `/v2`, types), keys as decimal
 * strings, and dates as ISO 8601 in UTC with milliseconds.
 *
 * Invariants:
 *   1. The result of one call reflects one consistent state.
 *   2. Every sort ends with the key, so that a cursor skips and repeats nothing.
 *   3. A result has only rows that the tenants and permissions of the caller's `Access` allow, and no masked value.
 *   4. No method writes. Only the records of the log change what the read model shows.
 *   5. A query whose `signal` is aborted stops reading, and is rejected with a `QueryLimitError`.
 */

import type { RowOf, WholeRowOf } from '@grevy/api';
import type { Access } from '@grevy/protocol';
import type { Change, Progress } from './progress.js';
import type { EntityKind, Page, Query } from './query.js';
import type { Queries } from './queries/queries.js';

export interface ReadModel {
  /**
   * Returns a page of rows.
   * @throws {QueryError} for a field that the kind does not have, or an invalid cursor
   */
  search<Kind extends EntityKind>(
    kind: Kind,
    query: Query,
    access: Access,
    signal?: AbortSignal,
  ): Promise<Page<RowOf<Kind>>>;
  /** Returns the row with this key. None of its values is truncated. */
  find<Kind extends EntityKind>(
    kind: Kind,
    key: string,
    access: Access,
  ): Promise<WholeRowOf<Kind> | undefined>;
  /**
   * Runs a named query whose result is not a list of rows, such as statistics, waiting reasons or the XML of a definition.
   * `Queries` lists the queries with their arguments and results.
   */
  ask<Name extends keyof Queries>(
    name: Name,
    query: Queries[Name]['query'],
    access: Access,
    signal?: AbortSignal,
  ): Promise<Queries[Name]['result']>;
  progress(): Promise<readonly Progress[]>;
  /**
   * Resolves to true when the record at the position is visible to queries, and to false if that takes longer than `timeoutMs`.
   */
  reached(partitionId: number, position: number, timeoutMs: number): Promise<boolean>;
  /**
   * Calls the listener after each change, at most every few tens of milliseconds. Returns a function that removes the listener.
   */
  onChange(listener: (change: Change) => void): () => void;
  close(): Promise<void>;
}
