/** Computes the configuration after a step. The planner uses it to predict the result, and the coordinator to end each step. */
import type { ChangeStep, PartitionJoin } from '../configuration/change-step.js';
import type { ClusterConfiguration, PartitionConfiguration } from '../configuration/cluster-configuration.js';
import {
  withBroker,
  withoutBroker,
  withoutReplicas,
  withPartition,
  withPlacement,
  withReplica,
  withRequestPartitionCount,
} from '../configuration/edits.js';
import { newPartition } from '../configuration/initial-configuration.js';
import { partitionOf } from '../configuration/queries.js';

export function applyStep(configuration: ClusterConfiguration, step: ChangeStep): ClusterConfiguration {
  const { brokerId } = step;
  const placed = (partition: PartitionConfiguration, brokerIds: readonly number[]) =>
    withPartition(configuration, {
      ...(isPlacedOn(partition, brokerIds) ? partition : withPlacement(partition, brokerIds, configuration)),
      previousPlacement: undefined,
    });
  switch (step.operation) {
    case 'BROKER_ADD':
      return withBroker(configuration, brokerId, 'ACTIVE');
    case 'BROKER_REMOVE':
      return withoutBroker(configuration, brokerId);
    case 'PARTITION_JOIN': {
      const partition = partitionOfStep(configuration, step);
      const replica = { brokerId, state: 'ACTIVE', priority: step.priority } as const;
      return placed(withReplica(partition, replica), brokersAfterJoin(partition, step));
    }
    case 'PARTITION_LEAVE': {
      const partition = partitionOfStep(configuration, step);
      return placed(withoutReplicas(partition, [brokerId]), brokersWithout(partition, brokerId));
    }
    case 'PARTITION_RECONFIGURE_PRIORITY': {
      const replica = { brokerId, state: 'ACTIVE', priority: step.priority } as const;
      return withPartition(configuration, withReplica(partitionOfStep(configuration, step), replica));
    }
    case 'PARTITION_FORCE_RECONFIGURE': {
      const partition = partitionOfStep(configuration, step);
      return placed(withoutReplicas(partition, lostBrokers(partition, step.brokers)), step.brokers);
    }
    case 'START_PARTITION_SCALE_UP':
      return configuration;
    case 'PARTITION_BOOTSTRAP': {
      const created = newPartition(step.partitionId, step.brokers, 'ACTIVE');
      const { placement } = partitionOf(configuration, step.partitionId) ?? created;
      return placed({ ...created, placement }, step.brokers);
    }
    case 'AWAIT_REDISTRIBUTION_COMPLETION':
      return withRequestPartitionCount(configuration, step.partitionCount);
  }
}

export function partitionOfStep(
  configuration: ClusterConfiguration,
  { partitionId }: { readonly partitionId: number },
): PartitionConfiguration {
  const partition = partitionOf(configuration, partitionId);
  if (partition === undefined) throw new Error(`The configuration has no partition ${partitionId}.`);
  return partition;
}

export function isPlacedOn({ placement }: PartitionConfiguration, brokerIds: readonly number[]): boolean {
  return (
    placement.brokerIds.length === brokerIds.length &&
    brokerIds.every((id) => placement.brokerIds.includes(id))
  );
}

export function brokersAfterJoin(partition: PartitionConfiguration, step: PartitionJoin): readonly number[] {
  return [...brokersWithout(partition, step.brokerId).filter((id) => id !== step.replaces), step.brokerId];
}

export function brokersWithout({ placement }: PartitionConfiguration, brokerId: number): readonly number[] {
  return placement.brokerIds.filter((id) => id !== brokerId);
}

export function lostBrokers(
  { replicas }: PartitionConfiguration,
  staying: readonly number[],
): readonly number[] {
  return replicas.map(({ brokerId }) => brokerId).filter((id) => !staying.includes(id));
}
