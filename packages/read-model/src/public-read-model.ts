/**
 * The read model's interface for applications that embed a server with `startServer`. Such an application may see everything, so
 * its queries take only an optional list of tenants, and no permissions.
 */
import { type Access, FULL_ACCESS, listedTenants } from '@grevy/protocol';
import type { Change, Progress } from './progress.js';
import type { Queries } from './queries/queries.js';
import type { EntityKind, Page, Query, Row } from './query.js';
import type { ReadModel } from './read-model.js';

export type WithTenantIds<Fields> = Fields & {
  /** The tenants whose rows the query sees, or undefined for all tenants. */
  readonly tenantIds?: readonly string[] | undefined;
};

export interface PublicReadModel {
  /**
   * Returns a page of rows.
   * @throws {QueryError} for a field that the kind does not have, or an invalid cursor
   */
  search(kind: EntityKind, query: WithTenantIds<Query>): Promise<Page>;
  /** The row with this key. Nothing in it is truncated. */
  find(kind: EntityKind, key: string, tenantIds: readonly string[] | undefined): Promise<Row | undefined>;
  /** Runs a named query whose result is not a list of rows, such as statistics, wait states or the XML of a definition. */
  ask<Name extends keyof Queries>(
    name: Name,
    query: WithTenantIds<Queries[Name]['query']>,
  ): Promise<Queries[Name]['result']>;
  progress(): Promise<readonly Progress[]>;
  /**
   * Resolves to true when the record at the position is visible to queries, and to false if that takes longer than `timeoutMs`.
   */
  reached(partitionId: number, position: number, timeoutMs: number): Promise<boolean>;
  /** Calls the listener after each change. Returns a function that removes it. */
  onChange(listener: (change: Change) => void): () => void;
  close(): Promise<void>;
}

export function publicReadModel(readModel: ReadModel): PublicReadModel {
  return {
    search: (kind, query) => readModel.search(kind, query, accessTo(query.tenantIds)),
    find: (kind, key, tenantIds) => readModel.find(kind, key, accessTo(tenantIds)),
    ask: (name, query) => readModel.ask(name, query, accessTo(query.tenantIds)),
    progress: () => readModel.progress(),
    reached: (partitionId, position, timeoutMs) => readModel.reached(partitionId, position, timeoutMs),
    onChange: (listener) => readModel.onChange(listener),
    close: () => readModel.close(),
  };
}

export function accessTo(tenantIds: readonly string[] | undefined): Access {
  return tenantIds === undefined ? FULL_ACCESS : { ...FULL_ACCESS, tenants: listedTenants(tenantIds) };
}
