/** Reads a stream's configuration and servers from the stream's leader. */
import type { NatsConnection } from '@nats-io/transport-node';
import { MAX_FOLLOWER_SILENCE_MS } from '../limits.js';
import {
  isObject,
  JetStreamError,
  objectOf,
  objectsOf,
  requestJetStream,
  STREAM_NOT_FOUND,
  type JsonObject,
} from './jetstream-api.js';

export interface StreamInfo {
  /** The stream's full configuration, which an update has to repeat. */
  readonly config: JsonObject;
  readonly replicas: number;
  readonly lastSequence: number;
  /** The NATS placement tag that selects the servers of the stream. */
  readonly tag: string | undefined;
  /** The name of the leader's server; undefined during an election. */
  readonly leader: string | undefined;
  readonly followers: readonly StreamFollower[];
  /** The running reconfiguration; undefined unless NATS is moving or scaling the stream. */
  readonly reconfiguration: Reconfiguration | undefined;
}

export interface StreamFollower {
  readonly server: string;
  /** Whether NATS reports the follower as current. Under load, this flickers even for a follower that keeps up. */
  readonly isCurrent: boolean;
  /** Whether NATS reports the server as offline. After a server is killed, that takes about three minutes. */
  readonly isOffline: boolean;
  /** Whether the server is offline, or the leader gets no responses from it. */
  readonly isDown: boolean;
  /** The number of entries that the follower lacks. */
  readonly lag: number;
}

export interface Reconfiguration {
  /** What NATS is doing or waiting for, in its own words. */
  readonly status: string | undefined;
  /** The stream's target servers that are down. */
  readonly offlineServers: readonly string[];
}

/**
 * Reads a stream's configuration and the state of its servers.
 * @returns undefined if the responding server does not know the stream. The stream may still exist, because a server that has
 * just joined responds in the same way.
 * @throws if no server responds
 */
export async function streamInfo(
  connection: NatsConnection,
  stream: string,
): Promise<StreamInfo | undefined> {
  try {
    // The request is documented at https://docs.nats.io/reference/jetstream/api/stream/info
    return infoOf(await requestJetStream(connection, `STREAM.INFO.${stream}`));
  } catch (error) {
    if (error instanceof JetStreamError && error.code === STREAM_NOT_FOUND) return undefined;
    throw error;
  }
}

function infoOf(response: JsonObject): StreamInfo {
  const config = objectOf(response['config']);
  const { tags } = objectOf(config['placement']);
  const { leader, replicas, desired } = objectOf(response['cluster']);
  return {
    config,
    replicas: Number(config['num_replicas']),
    lastSequence: Number(objectOf(response['state'])['last_seq']),
    tag: Array.isArray(tags) ? textOf(tags[0]) : undefined,
    leader: textOf(leader),
    followers: objectsOf(replicas).map(({ name, current, offline, active, lag = 0 }) => ({
      server: String(name),
      isCurrent: current === true,
      isOffline: offline === true,
      // `active` is the time since the follower's last response in nanoseconds, or 0 if the current leader has had no response
      // from it.
      isDown: offline === true || active === 0 || Number(active) / 1e6 > MAX_FOLLOWER_SILENCE_MS,
      lag: Number(lag),
    })),
    reconfiguration: isObject(desired) ? reconfigurationOf(desired) : undefined,
  };
}

function reconfigurationOf({ status, replicas }: JsonObject): Reconfiguration {
  return {
    status: textOf(objectOf(status)['description']),
    offlineServers: objectsOf(replicas)
      .filter(({ offline }) => offline === true)
      .map(({ name }) => String(name)),
  };
}

function textOf(value: unknown): string | undefined {
  return typeof value === 'string' && value !== '' ? value : undefined;
}
