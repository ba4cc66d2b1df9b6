/** Answers a query from several read models, in the way that its definition merges them. */
import type { Access } from '@grevy/protocol';
import { type Queries, QUERY_DEFINITIONS } from '../queries/queries.js';
import type { QueryDefinition, QueryShards } from '../queries/query-definition.js';
import { assembleResult, type CountPart } from '../result-size.js';
import type { Shard, Shards } from './shards.js';

export function mergedResult<Name extends keyof Queries>(
  name: Name,
  query: Queries[Name]['query'],
  shards: Shards,
  access: Access,
): Promise<Queries[Name]['result']> {
  const definition = QUERY_DEFINITIONS[name];
  return assembleResult(access, (count) =>
    definition.merge(query, shardsFor(definition, shards, access, count)),
  );
}

const NAMES = new Map(
  Object.entries<object>(QUERY_DEFINITIONS).map(([name, definition]) => [definition, name]),
);

function shardsFor<Query, Result>(
  definition: QueryDefinition<Query, Result>,
  shards: Shards,
  access: Access,
  count: CountPart,
): QueryShards<Query, Result> {
  // The cast is safe, because `QUERY_DEFINITIONS` gives the name the same types as its definition.
  const name = NAMES.get(definition) as keyof Queries;
  const ask = ({ readModel }: Shard, query: Query) =>
    readModel.ask(name, query as never, access).then(count) as Promise<Result>;
  return {
    size: shards.all.length,
    askAll: (query) => Promise.all(shards.all.map((shard) => ask(shard, query))),
    askOwner: (key, query) => ask(shards.ofKey(key), query),
    askOwners: (keys, queryOf) =>
      Promise.all(
        shards.all.flatMap((shard) => {
          const own = keys.filter((key) => shards.ofKey(key) === shard);
          return own.length === 0 ? [] : [ask(shard, queryOf(own))];
        }),
      ),
    askPartition: (partitionId, query) => ask(shards.ofPartition(partitionId), query),
    askDefinitions: (query) => ask(shards.definitions, query),
    of: (other) => shardsFor(other, shards, access, count),
  };
}
