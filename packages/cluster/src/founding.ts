/**
 * Broker 0 founds a cluster by writing the first bootstrap note, and brokers without data wait for that. Until then, broker 0 can
 * fill the streams with the data of a single broker, and nobody else touches them (ADR 174).
 */
import { brokerOf, hasChanged } from '@grevy/scaling';
import type { NatsConnection } from '@nats-io/transport-node';
import {
  bootstrapRecordOf,
  clusterExistsError,
  readFromAnyReplica,
  readNote,
} from './bootstrap-configuration.js';
import type { ClusterSettings } from './cluster-settings.js';
import type { ReplicatedConfiguration } from './configuration/replicated-configuration.js';
import { streamName } from './jetstream/ensure-stream.js';
import { requestJetStream } from './jetstream/jetstream-api.js';
import { streamKindsOf } from './jetstream/partition-streams.js';
import { streamInfo } from './jetstream/stream-info.js';
import { untilAnswered, type WaitingOptions } from './jetstream/until-answered.js';

/** Every single broker has this node id, and it holds partition 1 of every new cluster. */
export const FOUNDER_ID = 0;

export interface FoundingOptions extends WaitingOptions {
  readonly connection: NatsConnection;
  readonly configuration: ReplicatedConfiguration;
}

/** Afterwards the broker has the configuration with which the cluster was founded, or a later one. @throws {ClusterError} CLOSED */
export async function untilFounded(settings: ClusterSettings, options: FoundingOptions): Promise<void> {
  const { connection, configuration } = options;
  const { nodeId } = settings;
  // Whoever is no member was admitted by a cluster that exists.
  if (nodeId === FOUNDER_ID || brokerOf(configuration.current, nodeId) === undefined) return;
  const attempt = async (): Promise<void> => {
    if (hasChanged(configuration.current)) return;
    if ((await readFromAnyReplica(connection, settings)) === undefined)
      throw new Error('it is starting, or copying the data that it had as a single broker');
    await configuration.refresh();
  };
  await untilAnswered(`broker ${FOUNDER_ID} to found the cluster`, attempt, options);
}

/**
 * Deletes the streams that an interrupted import has left.
 * @throws {ClusterError} SETTINGS when the cluster has been founded, CLOSED
 */
export function clearUnfoundedStreams(settings: ClusterSettings, options: FoundingOptions): Promise<void> {
  const { connection, configuration } = options;
  const { clusterName, partitionsCount } = settings;
  const exists = async (stream: string) => (await streamInfo(connection, stream)) !== undefined;
  const attempt = async (): Promise<void> => {
    if ((await configuration.stream.readFromLeader()) !== undefined) throw clusterExistsError(settings);
    const unfounded: number[] = [];
    for (let partitionId = 1; partitionId <= partitionsCount; partitionId++) {
      const { stream, subject } = bootstrapRecordOf(clusterName, partitionId);
      // "Not found" proves nothing, so only a stream that is there without the note allows a deletion.
      if (!(await exists(stream))) continue;
      if ((await readNote(connection, stream, subject)) !== undefined) throw clusterExistsError(settings);
      unfounded.push(partitionId);
    }
    for (const partitionId of unfounded) {
      const others = streamKindsOf(partitionId).filter((kind) => kind !== 'snapshot');
      for (const kind of [...others, 'snapshot'] as const) {
        const stream = streamName(clusterName, kind, partitionId);
        if (await exists(stream)) await requestJetStream(connection, `STREAM.DELETE.${stream}`);
      }
    }
  };
  return untilAnswered('the streams of the new cluster', attempt, options);
}
