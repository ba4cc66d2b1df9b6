/**
 * A cluster keeps the number of brokers, partitions and copies with which it was created: the first broker notes them, and one
 * with others is refused. It would look for partitions where they are not, or found new ones beside them.
 */
import { headers, type NatsConnection } from '@nats-io/transport-node';
import { ClusterError } from './cluster-error.js';
import {
  isObject,
  JetStreamError,
  readAnswer,
  requestJetStream,
  WRONG_LAST_SEQUENCE,
} from './jetstream/jetstream-api.js';
import { untilAnswered, type WaitingOptions } from './jetstream/until-answered.js';
import { REQUEST_TIMEOUT_MS } from './limits.js';
import type { ClusterShape } from './partition-distribution.js';

export interface FoundingOptions extends WaitingOptions {
  readonly connection: NatsConnection;
  /** Keeps the note. */
  readonly stream: string;
  readonly subject: string;
  /** Creates the stream if it is not there; undefined for a broker without a replica of it, which waits for the others. */
  readonly ensureStream: (() => Promise<void>) | undefined;
}

/**
 * Waits for the majority that knows it.
 * @throws {ClusterError} SETTINGS, CLOSED
 */
export async function refuseOtherSettings(own: ClusterShape, options: FoundingOptions): Promise<void> {
  const { connection, stream, subject, ensureStream } = options;
  const noted = await untilAnswered(
    'a majority of the brokers',
    async () => {
      const present = await readNote(connection, stream, subject);
      if (present !== undefined) return present;
      if (ensureStream === undefined) throw new Error('the cluster has not been created yet');
      await ensureStream();
      // Two may come here at once. Only the first one writes, and both read.
      await writeFirst(connection, subject, own);
      return readNote(connection, stream, subject);
    },
    options,
  );
  if (noted === undefined || describe(noted) === describe(own)) return;
  throw new ClusterError(
    'SETTINGS',
    `This cluster was created with ${describe(noted)}; this broker is configured with ${describe(own)}. They cannot be changed.`,
  );
}

function describe({ partitionsCount, clusterSize, replicationFactor }: ClusterShape): string {
  const partitions = partitionsCount === 1 ? '1 partition' : `${partitionsCount} partitions`;
  const brokers = clusterSize === 1 ? '1 broker' : `${clusterSize} brokers`;
  return `${partitions}, ${brokers} and replication factor ${replicationFactor}`;
}

/** Undefined when there is none. */
async function readNote(
  connection: NatsConnection,
  stream: string,
  subject: string,
): Promise<ClusterShape | undefined> {
  try {
    const request = { last_by_subj: subject };
    const { message } = await requestJetStream(connection, `STREAM.MSG.GET.${stream}`, request);
    const data = isObject(message) ? message['data'] : undefined;
    return JSON.parse(Buffer.from(String(data), 'base64').toString()) as ClusterShape;
  } catch (error) {
    if (error instanceof JetStreamError && error.status === 404) return undefined;
    throw error;
  }
}

async function writeFirst(
  connection: NatsConnection,
  subject: string,
  { partitionsCount, clusterSize, replicationFactor }: ClusterShape,
): Promise<void> {
  const expectation = headers();
  expectation.set('Nats-Expected-Last-Subject-Sequence', '0');
  const note = JSON.stringify({ partitionsCount, clusterSize, replicationFactor });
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
