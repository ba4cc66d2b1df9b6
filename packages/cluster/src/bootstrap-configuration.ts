/**
 * The first broker writes the bootstrap record: the number of brokers, partitions and replicas with which the cluster is created.
 * Until the cluster has changed, a member with different numbers is refused, because it would look for partitions on the wrong
 * brokers or create duplicates.
 */
import { headers, type NatsConnection } from '@nats-io/transport-node';
import { channelPrefix } from './cluster-channel.js';
import { ClusterError } from './cluster-error.js';
import type { ClusterSettings } from './cluster-settings.js';
import { streamName } from './jetstream/ensure-stream.js';
import {
  isObject,
  JetStreamError,
  readAnswer,
  requestJetStream,
  WRONG_LAST_SEQUENCE,
} from './jetstream/jetstream-api.js';
import { readOnce } from './jetstream/read-subject.js';
import { untilAnswered, type WaitingOptions } from './jetstream/until-answered.js';
import { BOOTSTRAP_RECORD_BYTES, REQUEST_TIMEOUT_MS } from './limits.js';
import {
  formatDimensions,
  hasSameDimensions,
  isClusterDimensions,
  dimensionsOf,
  type ClusterDimensions,
} from '@grevy/scaling';

export interface BootstrapOptions extends WaitingOptions {
  readonly connection: NatsConnection;
  /** The stream that contains the bootstrap record. */
  readonly stream: string;
  readonly subject: string;
  /**
   * Creates the stream if it does not exist. Undefined for a broker without a replica of the stream, which waits for the other
   * brokers to create it.
   */
  readonly ensureStream: (() => Promise<void>) | undefined;
}

/**
 * Throws if the bootstrap record differs from this broker's settings. Waits for a majority of the record's stream.
 * @throws {ClusterError} SETTINGS, CLOSED
 */
export async function refuseOtherSettings(own: ClusterDimensions, options: BootstrapOptions): Promise<void> {
  const { connection, stream, subject, ensureStream } = options;
  const noted = await untilAnswered(
    'a majority of the brokers',
    async () => {
      const present = await readNote(connection, stream, subject);
      if (present !== undefined) return present;
      if (ensureStream === undefined) throw new Error('the cluster has not been created yet');
      await ensureStream();
      // Two brokers may get here at once. Only the first write succeeds, and both then read the stored record.
      await writeFirst(connection, subject, own);
      return readNote(connection, stream, subject);
    },
    options,
  );
  if (noted === undefined || hasSameDimensions(noted, own)) return;
  throw new ClusterError('SETTINGS', otherSettingsMessage(noted, own));
}

export function otherSettingsMessage(createdWith: ClusterDimensions, own: ClusterDimensions): string {
  return (
    `This cluster was created with ${formatDimensions(createdWith)}; this broker is configured with ${formatDimensions(own)}. ` +
    "Start it with the cluster's settings; 'grevy cluster scale' changes a running cluster."
  );
}

export function clusterExistsError({ clusterName, directory, existingNats }: ClusterSettings): ClusterError {
  const anew =
    existingNats === undefined
      ? `stop all brokers, delete ${directory} and the data directories of the other brokers, and start them again`
      : `delete ${directory}, choose another cluster name, and start the other brokers with empty data directories`;
  return new ClusterError(
    'SETTINGS',
    `This broker has the data of a single broker, but the cluster '${clusterName}' already exists, and their data cannot be ` +
      `merged. The data has not been changed. To join that cluster, start with an empty data directory. To give that cluster up and ` +
      `bootstrap a new one with this data, ${anew}.`,
  );
}

/**
 * Returns the location of a partition's bootstrap record. Every partition has a copy, because the replicas of any other partition
 * may be down.
 */
export function bootstrapRecordOf(
  clusterName: string,
  partitionId: number,
): { stream: string; subject: string } {
  return {
    stream: streamName(clusterName, 'snapshot', partitionId),
    subject: `${channelPrefix(clusterName)}snapshot.${partitionId}.note.cluster`,
  };
}

/**
 * Reads the bootstrap record, or returns undefined if no replica has it. The record never changes, so one replica is enough, and
 * neither a majority nor JetStream on this machine is needed.
 */
export function readFromAnyReplica(
  connection: NatsConnection,
  { clusterName, partitionsCount }: ClusterSettings,
): Promise<ClusterDimensions | undefined> {
  const read = async (partitionId: number): Promise<ClusterDimensions> => {
    const request = {
      ...bootstrapRecordOf(clusterName, partitionId),
      from: 1,
      maxBytes: BOOTSTRAP_RECORD_BYTES,
    };
    for await (const { bytes } of readOnce(connection, request)) {
      const note: unknown = JSON.parse(new TextDecoder().decode(bytes));
      if (isClusterDimensions(note)) return note;
    }
    throw new Error('The replica has no metadata.');
  };
  const answers = Array.from({ length: partitionsCount }, (_, index) => read(index + 1));
  return Promise.any(answers).catch(() => undefined);
}

/** Reads the bootstrap record from the stream's leader. Returns undefined if there is no record. */
export async function readNote(
  connection: NatsConnection,
  stream: string,
  subject: string,
): Promise<ClusterDimensions | undefined> {
  try {
    const request = { last_by_subj: subject };
    const { message } = await requestJetStream(connection, `STREAM.MSG.GET.${stream}`, request);
    const data = isObject(message) ? message['data'] : undefined;
    return JSON.parse(Buffer.from(String(data), 'base64').toString()) as ClusterDimensions;
  } catch (error) {
    if (error instanceof JetStreamError && error.status === 404) return undefined;
    throw error;
  }
}

async function writeFirst(
  connection: NatsConnection,
  subject: string,
  shape: ClusterDimensions,
): Promise<void> {
  const expectation = headers();
  expectation.set('Nats-Expected-Last-Subject-Sequence', '0');
  const note = JSON.stringify(dimensionsOf(shape));
  const answer = await connection.request(subject, note, {
    headers: expectation,
    timeout: REQUEST_TIMEOUT_MS,
  });
  try {
    readAnswer(answer.data);
  } catch (error) {
    if (!(error instanceof JetStreamError && error.code === WRONG_LAST_SEQUENCE)) throw error;
  }
}
