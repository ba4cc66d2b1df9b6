/** The steps from a configuration to a target (spec 35 §3). A replica leaves only after the one that replaces it has joined. */
import type { ChangeStep } from '../configuration/change-step.js';
import type { ClusterConfiguration, PartitionConfiguration } from '../configuration/cluster-configuration.js';
import { brokerOf } from '../configuration/queries.js';
import { roundRobin } from '../configuration/round-robin.js';
import type { Target } from './target.js';

/**
 * Plans the steps that lead from a configuration to the target.
 * @param up the ids of the brokers that are up
 */
export function stepsTo(
  configuration: ClusterConfiguration,
  target: Target,
  up: readonly number[],
): readonly ChangeStep[] {
  const { brokerIds, replicationFactor } = target;
  return [
    ...brokerIds
      .filter((brokerId) => brokerOf(configuration, brokerId)?.state !== 'ACTIVE')
      .map((brokerId): ChangeStep => ({ operation: 'BROKER_ADD', brokerId })),
    ...configuration.partitions.flatMap((partition) =>
      moves(partition, roundRobin(partition.id, brokerIds, replicationFactor)),
    ),
    ...newPartitions(configuration, target),
    ...removals(configuration, target, up),
  ];
}

/**
 * Plans a forced removal of brokers, which drops their replicas without replacing them. Any partitions that are yet to be added
 * are still created.
 */
export function forcedStepsTo(configuration: ClusterConfiguration, target: Target): readonly ChangeStep[] {
  const reconfigurations = configuration.partitions.flatMap(({ id, state, replicas }): ChangeStep[] => {
    const brokers = replicas
      .map(({ brokerId }) => brokerId)
      .filter((each) => target.brokerIds.includes(each));
    const [brokerId] = brokers;
    if (state !== 'ACTIVE' || brokerId === undefined || brokers.length === replicas.length) return [];
    return [{ operation: 'PARTITION_FORCE_RECONFIGURE', brokerId, partitionId: id, brokers }];
  });
  return [
    ...reconfigurations,
    ...removals(configuration, target, []),
    ...newPartitions(configuration, target),
  ];
}

/**
 * Plans the steps that move a partition's replicas.
 * @param wanted the target brokers, by descending priority
 */
function moves(partition: PartitionConfiguration, wanted: readonly number[]): readonly ChangeStep[] {
  const { id: partitionId, replicas } = partition;
  const current = replicas.map(({ brokerId }) => brokerId);
  const priorityOf = (brokerId: number) => wanted.length - wanted.indexOf(brokerId);
  const joining = wanted.filter((brokerId) => !current.includes(brokerId));
  // The preferred leader leaves last, so that leadership moves only once.
  const leaving = current.filter((brokerId) => !wanted.includes(brokerId)).reverse();
  const added = Math.max(0, joining.length - leaving.length);
  const leave = (brokerId: number): ChangeStep => ({ operation: 'PARTITION_LEAVE', brokerId, partitionId });
  return [
    ...joining.flatMap((brokerId, index): ChangeStep[] => {
      const join = {
        operation: 'PARTITION_JOIN',
        brokerId,
        partitionId,
        priority: priorityOf(brokerId),
      } as const;
      const replaces = leaving[index - added];
      return replaces === undefined ? [join] : [{ ...join, replaces }, leave(replaces)];
    }),
    ...leaving.slice(joining.length).map(leave),
    ...replicas
      .filter(({ brokerId, priority }) => wanted.includes(brokerId) && priority !== priorityOf(brokerId))
      .map(({ brokerId }): ChangeStep => ({
        operation: 'PARTITION_RECONFIGURE_PRIORITY',
        brokerId,
        partitionId,
        priority: priorityOf(brokerId),
      })),
  ];
}

function newPartitions({ partitions, routing }: ClusterConfiguration, target: Target): readonly ChangeStep[] {
  const { brokerIds, partitionCount, replicationFactor } = target;
  if (partitionCount === routing.requestPartitionCount) return [];
  const [brokerId = 0] = brokerIds;
  const existing = partitions.filter(({ state }) => state === 'ACTIVE').length;
  const bootstraps = Array.from({ length: partitionCount - existing }, (_, index): ChangeStep => {
    const partitionId = existing + index + 1;
    const brokers = roundRobin(partitionId, brokerIds, replicationFactor);
    const [leader = brokerId] = brokers;
    return {
      operation: 'PARTITION_BOOTSTRAP',
      brokerId: leader,
      partitionId,
      priority: brokers.length,
      brokers,
    };
  });
  return [
    { operation: 'START_PARTITION_SCALE_UP', brokerId, partitionCount },
    ...bootstraps,
    { operation: 'AWAIT_REDISTRIBUTION_COMPLETION', brokerId, partitionCount },
  ];
}

function removals(
  { brokers }: ClusterConfiguration,
  { brokerIds }: Target,
  up: readonly number[],
): readonly ChangeStep[] {
  return brokers.filter(({ id }) => !brokerIds.includes(id)).map(({ id }) => removalOf(id, up.includes(id)));
}

export function removalOf(brokerId: number, isUp: boolean): ChangeStep {
  return { operation: 'BROKER_REMOVE', brokerId, ...(!isUp && { isForced: true }) };
}
