/** `/actuator/cluster/purge`: deletes all data. Camunda Process Test requests this after each test (spec 33 §8). */
import type { ClusterTopology } from '@grevy/protocol';
import { isRefusal, type Refusal } from '@grevy/scaling';
import {
  json,
  NOT_FOUND,
  NOT_STARTED,
  type Endpoint,
  type ManagementResponse,
  problem,
} from '../endpoint.js';
import { refused } from './cluster.js';

export type PurgeOutcome = { readonly changeId: number } | Refusal;

export interface ManagedPurge {
  /**
   * Deletes all data, and resolves when none of it is visible any more. A dry run only returns the change id that a purge would
   * get.
   */
  purge(isDryRun: boolean): Promise<PurgeOutcome>;
  topology(): ClusterTopology | undefined;
}

/** Both spellings are accepted. Camunda's manual has `dry-run` for a purge, and `dryRun` for all other cluster changes. */
const DRY_RUN_PARAMETERS: ReadonlySet<string> = new Set(['dryRun', 'dry-run']);

export function purge(managed: () => ManagedPurge | undefined): Endpoint {
  return {
    id: 'cluster',
    path: '/actuator/cluster/purge',
    methods: ['POST'],
    async answer({ below, query }) {
      if (below.length > 0) return NOT_FOUND;
      const rejection = rejectionOfQuery(query);
      if (rejection !== undefined) return rejection;
      const cluster = managed();
      if (cluster === undefined) return NOT_STARTED;
      const outcome = await cluster.purge(
        [...query.values()].some((value) => value.toLowerCase() !== 'false'),
      );
      if (isRefusal(outcome)) return refused(outcome);
      return json(planOf(outcome.changeId, cluster.topology()), 202);
    },
  };
}

/** Rejects unknown query parameters, so that a dry run with a typo does not delete anything. */
function rejectionOfQuery(query: URLSearchParams): ManagementResponse | undefined {
  for (const [name, value] of query) {
    if (DRY_RUN_PARAMETERS.has(name) && /^(true|false|)$/i.test(value)) continue;
    return problem(400, `Expected no parameter but dryRun=true or dryRun=false, but got ${name}=${value}`);
  }
  return undefined;
}

function planOf(changeId: number, topology: ClusterTopology | undefined): object {
  const brokers = (topology?.brokers ?? []).map(({ nodeId, partitions }) => ({
    id: nodeId,
    state: 'ACTIVE',
    partitions: partitions.map(({ partitionId }) => ({ id: partitionId, state: 'ACTIVE' })),
  }));
  return {
    changeId,
    currentTopology: brokers,
    plannedChanges: brokers.map(({ id }) => ({ operation: 'DELETE_HISTORY', brokerId: id })),
    expectedTopology: brokers,
  };
}
