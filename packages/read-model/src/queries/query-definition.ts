/** The definition of a read model query: how it runs, which permission it needs, and how its results are merged and masked. */
import type { Access, Permission } from '@grevy/protocol';
import type { Masking } from '../masking/masking.js';
import type { Database } from '../storage/sqlite.js';

export type QueryDefinition<Query, Result> = Execution<Query, Result> & {
  /**
   * The permission that the caller needs on a process for the result to include it. `isVisible`, `isDefinitionVisible` and
   * `processCondition` check this permission. With 'of-each-kind', `run` checks the permission of each kind of entity that it
   * finds.
   */
  readonly permission: Extract<Permission, `PROCESS_DEFINITION.${string}`> | 'of-each-kind';
  /** Answers the query from read models that each know some of the partitions. */
  readonly merge: (query: Query, shards: QueryShards<Query, Result>) => Promise<Result>;
  /** Removes the values of masked variables from the merged result. */
  readonly mask: (result: Result, query: Query, masking: Masking) => Promise<Result>;
  /**
   * Masks the query itself. A query with a filter needs this, because the filter could otherwise be used to guess a masked value.
   */
  readonly maskQuery?: (query: Query, masking: Masking) => Promise<Query>;
};

/**
 * How a query is executed. `run` is called on the query thread, and must leave out the rows that `access` does not permit the
 * caller to read.
 */
type Execution<Query, Result> =
  | {
      readonly run: (database: Database, query: Query, access: Access) => Result;
      readonly decode?: undefined;
    }
  /**
   * A query whose `run` returns its rows as one text, which passes between threads faster than thousands of objects. `decode`
   * parses the text on the caller's thread.
   */
  | {
      readonly run: (database: Database, query: Query, access: Access) => unknown;
      readonly decode: (found: never) => Result;
    };

/** The ways to send one query to the shards, with the access of its caller. */
export interface QueryShards<Query, Result> {
  /** The number of shards. A single server has one. */
  readonly size: number;
  askAll(query: Query): Promise<readonly Result[]>;
  /** Queries the shard of the partition that the key belongs to. */
  askOwner(key: string, query: Query): Promise<Result>;
  /** Groups the keys by the shard that owns them, and sends each of those shards a query for its own keys. */
  askOwners(
    keys: readonly string[],
    queryOf: (ownKeys: readonly string[]) => Query,
  ): Promise<readonly Result[]>;
  askPartition(partitionId: number, query: Query): Promise<Result>;
  /** Queries the shard of the deployment partition, which gets new definitions before the other partitions do. */
  askDefinitions(query: Query): Promise<Result>;
  /** Returns an interface that sends a different kind of query to the same shards. */
  of<OtherQuery, OtherResult>(
    other: QueryDefinition<OtherQuery, OtherResult>,
  ): QueryShards<OtherQuery, OtherResult>;
}

export interface PeriodicQuery {
  /**
   * Whether the result is cached until the read model changes (periodic-results.ts). The cache has no size limit, so only the
   * server's own fixed queries may set this.
   */
  readonly isPeriodic?: true;
}

export interface AboutInstance {
  readonly processInstanceKey: string;
}

export interface AboutInstances {
  readonly processInstanceKeys: readonly string[];
}

export interface AboutDefinition {
  readonly processDefinitionKey: string;
}

/** The `merge` function for queries about one process instance. It asks only the shard of that instance. */
export function askOwnerOfInstance<Query extends AboutInstance, Result>(
  query: Query,
  shards: QueryShards<Query, Result>,
): Promise<Result> {
  return shards.askOwner(query.processInstanceKey, query);
}

/** The `mask` function for results that need no masking, because they consist of ids, names from models, dates and counts. */
export function hasNoValues<Result>(result: Result): Promise<Result> {
  return Promise.resolve(result);
}

/** The `mask` function for queries about one process instance. It hides the masked values of that instance. */
export function maskForInstance<Result>(
  result: Result,
  query: AboutInstance,
  masking: Masking,
): Promise<Result> {
  return masking.ofInstances(result, [query.processInstanceKey]);
}

/** The `mask` function for lists. It hides in each entry the masked values of the entry's process instance. */
export function maskEachEntry<Entry extends { readonly processInstanceKey: string | null }>(
  entries: readonly Entry[],
  _query: unknown,
  masking: Masking,
): Promise<readonly Entry[]> {
  return masking.ofEach(entries, ({ processInstanceKey }) => processInstanceKey);
}
