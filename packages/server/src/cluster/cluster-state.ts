/** The partitions of a cluster as the API `/v2` shows them: each as its leader sees it. */
import type { BrokerRequests } from '@grevy/cluster';
import type { PartitionState } from '@grevy/rest';
import { callBroker } from './call-broker.js';

/** Without those that nobody leads now. */
export async function partitionsOfCluster(
  requests: BrokerRequests,
  isFresh = false,
): Promise<readonly PartitionState[]> {
  const leaders = new Set((requests.partitions ?? []).flatMap(({ nodeIds }) => nodeIds.slice(0, 1)));
  const states = await Promise.all(
    [...leaders].map(
      (nodeId) =>
        callBroker(requests, nodeId, { kind: 'partitions', isFresh }).catch(() => []) as Promise<
          readonly PartitionState[]
        >,
    ),
  );
  return states.flat().sort((one, other) => one.partitionId - other.partitionId);
}
