/** Derives the stream definitions of a partition from the cluster's configuration. */
import { newPartition, type PartitionConfiguration } from '@grevy/scaling';
import { channelPrefix } from '../cluster-channel.js';
import type { ClusterSettings } from '../cluster-settings.js';
import { streamName, type StreamDefinition, type StreamKind } from './ensure-stream.js';

export type StreamSettings = Pick<ClusterSettings, 'clusterName' | 'clusterSize' | 'existingNats'>;

/** Whether the replicas of the streams are on the machines of their brokers. */
export function areStreamsBesideBrokers({ existingNats, clusterSize }: StreamSettings): boolean {
  return existingNats === undefined && clusterSize > 1;
}

/** Returns the kinds of NATS streams that a partition has. Only partition 1 has the stream for the cluster's documents. */
export function streamKindsOf(partitionId: number): readonly StreamKind[] {
  return partitionId === 1 ? ['log', 'snapshot', 'documents'] : ['log', 'snapshot'];
}

export function streamDefinition(
  settings: StreamSettings,
  partition: PartitionConfiguration,
  kind: StreamKind,
): StreamDefinition {
  const { clusterName, existingNats } = settings;
  const { id, placement } = partition;
  const prefix = channelPrefix(clusterName);
  const subject = `${prefix}${kind}.${id}`;
  return {
    name: streamName(clusterName, kind, id),
    ...(kind === 'log'
      ? { subjects: [subject], tailSubject: `${prefix}tail.${id}` }
      : { subjects: [`${subject}.>`] }),
    replicas: existingNats?.replicas ?? placement.brokerIds.length,
    hasFixedReplicas: existingNats?.replicas !== undefined,
    tag: areStreamsBesideBrokers(settings) ? placement.tag : undefined,
    // The NATS stream for documents may always be created, because the stored data of a cluster may lack it.
    mayCreate: kind === 'documents' || !hasEverMoved(partition),
  };
}

/**
 * Whether a partition has been moved or is moving. The streams of such a partition already exist. If one is missing, it must not
 * be created again, because an empty stream would hide the loss.
 */
function hasEverMoved({ id, placement, replicas }: PartitionConfiguration): boolean {
  const firstTag = newPartition(id, [], 'ACTIVE').placement.tag;
  return placement.tag !== firstTag || replicas.some(({ state }) => state !== 'ACTIVE');
}
