/** The partitions whose commands a process cannot get committed at the moment, as the heartbeats show it (ADR 35). */
import type { Stall } from '@grevy/management';
import { NO_BROKER_CAUSES } from '@grevy/protocol/outage';
import type { NodeHeartbeat, PartitionHeartbeat } from '../roles/node-heartbeat.js';
import type { ClusterView } from './cluster-view.js';

type View = Pick<ClusterView, 'topology' | 'leaders' | 'heartbeats'>;

/**
 * Returns a stall for each partition that has no leader or cannot commit.
 * @param refusal the reason why the brokers refuse this process, if it is known
 */
export function partitionStalls(view: View, member: string, refusal?: string): readonly Stall[] {
  const { topology, leaders, heartbeats } = view;
  if (topology === undefined) {
    const reason = `reaches no broker. ${refusal ?? `Either ${NO_BROKER_CAUSES}.`}`;
    return [{ subject: 'This process', reason, affectsReadiness: true }];
  }
  // A partition that is being added takes no commands yet.
  const count = topology.routing?.requestPartitionCount ?? topology.partitionsCount;
  const stalls = Array.from({ length: count }, (_, index) =>
    stallOf(index + 1, leaders.get(index + 1)?.nodeId, heartbeats, member),
  ).filter((stall) => stall !== undefined);
  return stalls.length < count ? stalls : stalls.map((stall) => ({ ...stall, affectsReadiness: true }));
}

function stallOf(
  partitionId: number,
  leaderId: number | undefined,
  heartbeats: readonly NodeHeartbeat[],
  member: string,
): Stall | undefined {
  const subject = `Partition ${partitionId}`;
  const replicaOn = ({ partitions }: NodeHeartbeat): PartitionHeartbeat | undefined =>
    partitions.find((each) => each.partitionId === partitionId);
  const leader = heartbeats.find(({ nodeId }) => nodeId === leaderId);
  const isCutOff =
    leader === undefined
      ? heartbeats.some((each) => each.fitness?.heardPartitions.includes(partitionId) === true)
      : leader.fitness?.links.includes(member) === false;
  if (isCutOff) {
    return {
      subject,
      reason: 'has a leader that this process cannot reach: check the network',
      affectsReadiness: true,
    };
  }
  if (leader !== undefined && replicaOn(leader)?.isStalled !== true) return undefined;
  const cause =
    leader === undefined
      ? 'it has no leader, as when a majority of its replicas is down or unreachable'
      : `its leader, broker ${leader.nodeId}, cannot commit`;
  // On its own, such a stall affects readiness only on a broker with a replica of the partition. If one lost partition made every
  // gateway unready, a load balancer would cut clients off from the other partitions too.
  const hasReplica = heartbeats.some((each) => each.member === member && replicaOn(each) !== undefined);
  return { subject, reason: `waits for its log: ${cause}`, affectsReadiness: hasReplica };
}
