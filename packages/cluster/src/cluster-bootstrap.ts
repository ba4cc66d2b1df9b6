/**
 * Broker 0 bootstraps a cluster by writing the first bootstrap record, and brokers without data wait for that record. Until then,
 * broker 0 can fill the streams with the data of a single broker, and no other broker uses them (ADR 163).
 */
import { brokerOf, hasChanged } from '@grevy/scaling';
import type { NatsConnection } from '@nats-io/transport-node';
import {
  bootstrapRecordOf,
  clusterExistsError,
  readFromAnyReplica,
  readNote,
} from './bootstrap-configuration.js';
import { ClusterError } from './cluster-error.js';
import type { ClusterSettings } from './cluster-settings.js';
import type { ReplicatedConfiguration } from './configuration/replicated-configuration.js';
import { streamName } from './jetstream/ensure-stream.js';
import { requestJetStream } from './jetstream/jetstream-api.js';
import { streamKindsOf } from './jetstream/partition-streams.js';
import { streamInfo } from './jetstream/stream-info.js';
import { untilAnswered, type WaitingOptions } from './jetstream/until-answered.js';
import { hasSharedPositions } from './replicas/shared-positions.js';
import { JetStreamPartitionMetadata, metadataSubject } from './snapshots/partition-metadata.js';

/**
 * The node ID of the broker that bootstraps a cluster. It is 0, because that is also the ID of a broker that runs without a
 * cluster, and because broker 0 has a replica of partition 1 in every new cluster.
 */
export const BOOTSTRAP_NODE_ID = 0;

export interface ClusterBootstrapOptions extends WaitingOptions {
  readonly connection: NatsConnection;
  readonly configuration: ReplicatedConfiguration;
}

/**
 * Makes a broker without data wait until the cluster is bootstrapped. Afterwards the broker has the bootstrap configuration or a
 * later one.
 * @throws {ClusterError} SETTINGS if broker 0 would bootstrap the cluster on partially imported data, CLOSED
 */
export async function untilBootstrapped(
  settings: ClusterSettings,
  options: ClusterBootstrapOptions,
): Promise<void> {
  const { connection, configuration } = options;
  const { nodeId } = settings;
  // Return at once if the cluster evidently exists already. That is so if its configuration has changed, or if this broker is not
  // in the initial configuration and so was admitted by a running cluster.
  if (brokerOf(configuration.current, nodeId) === undefined || hasChanged(configuration.current)) return;
  if (nodeId === BOOTSTRAP_NODE_ID)
    return untilAnswered(
      'the streams of the cluster',
      () => refusePartialImport(settings, connection),
      options,
    );
  const attempt = async (): Promise<void> => {
    if (hasChanged(configuration.current)) return;
    if ((await readFromAnyReplica(connection, settings)) === undefined)
      throw new Error('it is starting, or copying the data that it had as a single broker');
    await configuration.refresh();
  };
  await untilAnswered(`broker ${BOOTSTRAP_NODE_ID} to bootstrap the cluster`, attempt, options);
}

/**
 * Throws if the conversion of a single broker into a cluster was interrupted while its data was copied into the streams. The
 * conversion writes the exporters' positions first and the bootstrap record last. So if there are positions but no bootstrap
 * record, it has not finished.
 */
async function refusePartialImport(
  { clusterName, existingNats }: ClusterSettings,
  connection: NatsConnection,
): Promise<void> {
  const { stream, subject } = bootstrapRecordOf(clusterName, 1);
  const metadata = new JetStreamPartitionMetadata(connection, stream, metadataSubject(clusterName, 1));
  if ((await streamInfo(connection, stream)) === undefined || !(await hasSharedPositions(metadata))) return;
  if ((await readNote(connection, stream, subject)) !== undefined) return;
  const anew =
    existingNats === undefined
      ? 'start all brokers with empty data directories'
      : 'choose another cluster name';
  throw new ClusterError(
    'SETTINGS',
    `A single broker has begun to copy its data into the cluster '${clusterName}', but this broker ${BOOTSTRAP_NODE_ID} has no data. Start it ` +
      `with the data directory of that broker. To bootstrap a cluster without that data, ${anew}.`,
  );
}

/**
 * Deletes the streams that an interrupted import has left.
 * @throws {ClusterError} SETTINGS when the cluster has been bootstrapped, CLOSED
 */
export function deletePartialImport(
  settings: ClusterSettings,
  options: ClusterBootstrapOptions,
): Promise<void> {
  const { connection, configuration } = options;
  const { clusterName, partitionsCount } = settings;
  const exists = async (stream: string) => (await streamInfo(connection, stream)) !== undefined;
  const attempt = async (): Promise<void> => {
    if ((await configuration.stream.readFromLeader()) !== undefined) throw clusterExistsError(settings);
    const withoutNote: number[] = [];
    for (let partitionId = 1; partitionId <= partitionsCount; partitionId++) {
      const { stream, subject } = bootstrapRecordOf(clusterName, partitionId);
      // Streams without a bootstrap record are left over from an unfinished bootstrap, and are deleted. NATS may wrongly report
      // that a stream does not exist, which would look like a missing record. So the record is read only after the stream has
      // been found.
      if (!(await exists(stream))) continue;
      if ((await readNote(connection, stream, subject)) !== undefined) throw clusterExistsError(settings);
      withoutNote.push(partitionId);
    }
    for (const partitionId of withoutNote) {
      const others = streamKindsOf(partitionId).filter((kind) => kind !== 'snapshot');
      for (const kind of [...others, 'snapshot'] as const) {
        const stream = streamName(clusterName, kind, partitionId);
        if (await exists(stream)) await requestJetStream(connection, `STREAM.DELETE.${stream}`);
      }
    }
  };
  return untilAnswered('the streams of the new cluster', attempt, options);
}
