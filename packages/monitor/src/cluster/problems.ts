/** What is wrong in a cluster, in sentences, the most urgent first. */
import type { ClusterBroker, ClusterPartition, ClusterStatus } from '@grevy/api';
import { counted } from '../format/numbers.js';

export function problemsOf({ brokers, partitions }: ClusterStatus): readonly string[] {
  if (brokers.length === 0) return ['The gateway is not connected to any broker.'];
  const isPaused = partitions.some(({ exporters }) =>
    exporters.some(({ state }) => state.endsWith('PAUSED')),
  );
  return [
    ...partitions.flatMap(replicaProblems),
    ...brokers.flatMap(brokerProblems),
    ...partitions.flatMap(exporterProblems),
    ...(isPaused ? ['Exporting is paused, so the log grows until it is resumed.'] : []),
  ];
}

/** The id of the read model's exporter ends with the identity of its database, which tells people nothing. */
export function exporterName(exporterId: string): string {
  return exporterId.replace(/^read-model-\d+$/, 'read-model');
}

function replicaProblems({ partitionId, replicas }: ClusterPartition): readonly string[] {
  const hasLeader = replicas.some(({ role }) => role === 'LEADER');
  return [
    ...(hasLeader ? [] : [`Partition ${partitionId} has no leader, so its instances are blocked.`]),
    ...replicas
      .filter(({ health }) => health !== 'HEALTHY')
      .map(
        ({ nodeId, health }) => `Partition ${partitionId} is ${health.toLowerCase()} on broker ${nodeId}.`,
      ),
  ];
}

function brokerProblems({ nodeId, state, disk }: ClusterBroker): readonly string[] {
  if (state === 'DOWN') return [`Broker ${nodeId} is down.`];
  if (state === 'NO_RESPONSE')
    return [`Broker ${nodeId} does not report its state. It is overloaded, or runs an older version.`];
  return disk !== null && disk.freeBytes < disk.neededBytes ? [`The disk of broker ${nodeId} is full.`] : [];
}

function exporterProblems({ partitionId, exporters }: ClusterPartition): readonly string[] {
  return exporters.flatMap(({ exporterId, state, refusedRecords }) => {
    const exporter = `exporter ‘${exporterName(exporterId)}’ of partition ${partitionId}`;
    const isFailing = state === 'BLOCKED' || state === 'STOPPED';
    return [
      ...(isFailing
        ? [`The ${exporter} is ${state.toLowerCase()}. Check the leader’s log for the cause.`]
        : []),
      ...(refusedRecords > 0
        ? [`The target of the ${exporter} has rejected ${counted(refusedRecords, 'record')}.`]
        : []),
    ];
  });
}
