/** Which servers do not have all of a stream, as its leader sees it. */
import type { NatsConnection } from '@nats-io/transport-node';
import { isObject, requestJetStream, type JsonObject } from './jetstream-api.js';

export interface MissingReplica {
  readonly server: string;
  /** Entries of the stream's raft log that it lacks. */
  readonly lag: number;
  readonly isAway: boolean;
}

/** @throws when the stream has no leader at the moment */
export async function missingReplicas(
  connection: NatsConnection,
  stream: string,
): Promise<readonly MissingReplica[]> {
  return (await followersOf(connection, stream))
    .filter(({ current }) => current !== true)
    .map(({ name, lag = 0, offline }) => ({
      server: String(name),
      lag: Number(lag),
      isAway: offline === true,
    }));
}

/** All servers of the stream but its leader. @throws when the stream has no leader at the moment */
export async function followersOf(
  connection: NatsConnection,
  stream: string,
): Promise<readonly JsonObject[]> {
  // https://docs.nats.io/reference/jetstream/api/stream/info
  const { cluster } = await requestJetStream(connection, `STREAM.INFO.${stream}`);
  const followers: unknown = isObject(cluster) ? cluster['replicas'] : undefined;
  return Array.isArray(followers) ? followers.filter(isObject) : [];
}
