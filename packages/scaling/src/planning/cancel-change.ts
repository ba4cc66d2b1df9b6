/**
 * Cancels the pending change in one write (spec 35 §5). Completed steps stay. The open step is kept if its target is ready, and
 * is rolled back otherwise. The coordinator then adjusts the streams and the voters to match.
 */
import type { ClusterConfiguration, PartitionConfiguration } from '../configuration/cluster-configuration.js';
import { withChangeEnded } from '../configuration/edits.js';
import { isCaughtUp, isUp } from '../coordination/observations.js';
import type { ObservedBroker } from '../coordination/ports.js';
import { refusal, type Refusal } from './change-request.js';

const FORCE = 'If it waits for a broker that is lost, remove that broker with force.';

export function cancelChange(
  configuration: ClusterConfiguration,
  changeId: number,
  observed: readonly ObservedBroker[],
  nowMs: number,
): ClusterConfiguration | Refusal {
  const { pendingChange } = configuration;
  if (pendingChange?.id !== changeId) {
    const pending = pendingChange === undefined ? 'No change is' : `Change ${pendingChange.id} is`;
    return refusal('not-found', `Change ${changeId} is not in progress. ${pending}.`);
  }
  if (announcedPartitionCount(configuration) !== undefined) {
    return refusal(
      'conflict',
      `Change ${changeId} has begun to add partitions, which cannot be undone. ${FORCE}`,
    );
  }
  if (pendingChange.pending.some(({ operation }) => operation === 'PARTITION_FORCE_RECONFIGURE')) {
    return refusal(
      'conflict',
      `Change ${changeId} removes brokers by force, which cannot be undone. ${FORCE}`,
    );
  }
  return withoutPendingChange(configuration, observed, nowMs);
}

/**
 * Returns the target partition count of a pending scale-up that may already have been announced to the engine. Returns undefined
 * if there is no such scale-up, or if new instances are already routed to all of its partitions.
 */
export function announcedPartitionCount({ pendingChange }: ClusterConfiguration): number | undefined {
  if (pendingChange === undefined) return undefined;
  const { pending, announcedPartitionCount: inherited } = pendingChange;
  const last = pending.find((step) => step.operation === 'AWAIT_REDISTRIBUTION_COMPLETION');
  const isYetToStart = pending.findIndex(({ operation }) => operation === 'START_PARTITION_SCALE_UP') > 0;
  return isYetToStart ? inherited : last?.partitionCount;
}

export function withoutPendingChange(
  configuration: ClusterConfiguration,
  observed: readonly ObservedBroker[],
  nowMs: number,
): ClusterConfiguration {
  return {
    ...withChangeEnded(configuration, 'CANCELLED', nowMs),
    brokers: configuration.brokers.map((broker) =>
      broker.state === 'JOINING' && !isUp(observed, broker.id) ? { ...broker, state: 'LEAVING' } : broker,
    ),
    partitions: configuration.partitions.map((partition) => withoutOpenMove(partition, observed)),
  };
}

/**
 * Ends a replica move that is in progress. The move is rolled back if the new replica has not caught up yet, and completed
 * otherwise. Afterwards, the partition has only the replicas that its placement lists, and all of them are active.
 */
function withoutOpenMove(
  partition: PartitionConfiguration,
  observed: readonly ObservedBroker[],
): PartitionConfiguration {
  const { id, replicas, placement, previousPlacement } = partition;
  const isTakenBack =
    previousPlacement !== undefined &&
    replicas.some(
      ({ brokerId, state }) =>
        state === 'JOINING' && placement.brokerIds.includes(brokerId) && !isCaughtUp(observed, id, brokerId),
    );
  const placed = isTakenBack
    ? { ...partition, placement: previousPlacement, previousPlacement: placement }
    : partition;
  return {
    ...placed,
    replicas: replicas
      .filter(({ brokerId }) => placed.placement.brokerIds.includes(brokerId))
      .map((replica) => ({ ...replica, state: 'ACTIVE' })),
  };
}
