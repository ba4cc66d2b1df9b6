/** The restarts that an instance takes part in, as the source or as the new instance (ADR 320). */
import type { RestartPoint } from '@grevy/api';
import { RESTART_POINTS } from '@grevy/protocol';
import type { RestartLinkRow } from '../../entities/restarts/row.js';
import { internalQuery, LISTED } from '../erasure/internal-query.js';
import { askOwnerOfInstance, type QueryDefinition } from '../query-definition.js';
import { keyOf, keyTextOf } from '../result-rows.js';

export interface RestartLinksQuery {
  readonly processInstanceKey: string;
  /** The keys of further instances whose restart links are requested. */
  readonly otherKeys?: readonly string[];
  /** Whether the instance has ended. Only then can it have a successor, which may be on any partition. */
  readonly hasEnded: boolean;
}

/** The links between restarted instances and their sources that one shard of the read model has found. */
export interface FoundRestarts {
  readonly links: readonly {
    readonly sourceKey: string;
    readonly processInstanceKey: string;
    readonly from: RestartPoint;
  }[];
  /** The time since which the history is complete. Earlier restarts may be missing. */
  readonly completeSinceMs: number;
}

const linksIn = (table: string) =>
  `SELECT instance, source, point FROM ${table} WHERE instance IN ${LISTED} OR source IN ${LISTED}`;

const ON_ALL_SHARDS = internalQuery<RestartLinksQuery, FoundRestarts>((database, query) => {
  const links = database
    .prepare<RestartLinkRow>(`${linksIn('instanceRestarts')} UNION ALL ${linksIn('removedRestarts')}`)
    .all(JSON.stringify([query.processInstanceKey, ...(query.otherKeys ?? [])].map(keyOf)))
    .map(({ instance, source, point }) => ({
      sourceKey: keyTextOf(source),
      processInstanceKey: keyTextOf(instance),
      from: RESTART_POINTS[point] ?? 'BEGINNING',
    }));
  const gaps = database
    .prepare<{ ms: number | null }>('SELECT max(completeSinceMs) AS ms FROM partitions')
    .get();
  return [{ links, completeSinceMs: gaps?.ms ?? 0 }];
});

export const RESTART_LINKS: QueryDefinition<RestartLinksQuery, readonly FoundRestarts[]> = {
  ...ON_ALL_SHARDS,
  merge: (query, shards) => (query.hasEnded ? ON_ALL_SHARDS.merge : askOwnerOfInstance)(query, shards),
};
