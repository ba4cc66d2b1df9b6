/**
 * Makes sure that a stream exists and has the configuration that Grevy needs. It looks for an existing stream before it tries to
 * create one, because a request to create a stream works only while a majority of all brokers is up.
 */
import type { NatsConnection } from '@nats-io/transport-node';
import { ClusterError } from '../cluster-error.js';
import { requestJetStream, type JsonObject } from './jetstream-api.js';
import { streamInfo } from './stream-info.js';
import { untilAnswered, type WaitingOptions } from './until-answered.js';

export interface StreamDefinition {
  readonly name: string;
  readonly subjects: readonly string[];
  /** The subject on which the stream republishes each stored message. The brokers of 2.1.0 need it, also after a rollback. */
  readonly tailSubject?: string;
  readonly replicas: number;
  /**
   * Whether a setting fixes the number of replicas. Otherwise the stream may have a different number while the cluster changes.
   */
  readonly hasFixedReplicas: boolean;
  /** The placement tag of the servers on which the stream is created; undefined if NATS chooses the servers. */
  readonly tag: string | undefined;
  /** Whether this broker may create the stream. Otherwise it waits until the stream exists. */
  readonly mayCreate: boolean;
}

export interface EnsureStreamOptions extends WaitingOptions {
  readonly connection: NatsConnection;
}

export type StreamKind = 'log' | 'snapshot' | 'documents';

export function streamName(clusterName: string, kind: StreamKind, partitionId: number): string {
  return `grevy_${clusterName}_${kind}_${partitionId}`;
}

/**
 * Retries until the stream exists. That needs a majority of its replicas, or all brokers at the cluster's first start.
 * @param define is called for each attempt, since the configuration of the cluster may change meanwhile
 * @throws {ClusterError} OTHER_STREAM, CLOSED
 */
export async function ensureStream(
  define: () => StreamDefinition,
  options: EnsureStreamOptions,
): Promise<void> {
  await untilAnswered(
    `stream ${define().name}`,
    () => ensureStreamOnce(define(), options.connection),
    options,
  );
}

/**
 * Makes one attempt to find or create the stream.
 * @throws {ClusterError} OTHER_STREAM
 * @throws any other error when another attempt may succeed
 */
export async function ensureStreamOnce(
  definition: StreamDefinition,
  connection: NatsConnection,
): Promise<void> {
  const { name, replicas, tag, mayCreate } = definition;
  const info = await streamInfo(connection, name);
  if (info !== undefined) return refuseDifference(definition, info.config);
  if (!mayCreate) throw new Error('NATS does not find it');
  // Creating the stream is safe even if it has come to exist meanwhile: NATS then either changes nothing or rejects the request.
  await requestJetStream(connection, `STREAM.CREATE.${name}`, {
    ...lastingConfigurationOf(definition),
    num_replicas: replicas,
    ...(tag === undefined ? {} : { placement: { tags: [tag] } }),
  });
}

/** Returns the part of a stream's configuration that stays the same when the cluster changes. */
function lastingConfigurationOf({ name, subjects, tailSubject }: StreamDefinition): JsonObject {
  return {
    name,
    subjects,
    storage: 'file',
    retention: 'limits',
    discard: 'new',
    max_age: 0,
    max_bytes: -1,
    max_msgs: -1,
    max_msgs_per_subject: -1,
    max_msg_size: -1,
    max_consumers: -1,
    allow_direct: true,
    deny_delete: true,
    deny_purge: false,
    ...(tailSubject === undefined ? {} : { republish: { src: subjects[0], dest: tailSubject } }),
  };
}

function refuseDifference(definition: StreamDefinition, present: JsonObject): void {
  const wanted: JsonObject = {
    ...lastingConfigurationOf(definition),
    ...(definition.hasFixedReplicas && { num_replicas: definition.replicas }),
  };
  // NATS may leave out a flag that is not set.
  const presentValue = (key: string) => JSON.stringify(present[key] ?? false);
  const field = Object.keys(wanted).find((key) => JSON.stringify(wanted[key]) !== presentValue(key));
  if (field === undefined) return;
  throw new ClusterError(
    'OTHER_STREAM',
    `Stream '${definition.name}' has ${field} = ${presentValue(field)}, must be ${JSON.stringify(wanted[field])}. ` +
      'Grevy does not change an existing stream.',
  );
}
