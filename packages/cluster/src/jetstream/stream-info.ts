/** What the leader of a stream says about its configuration and its servers. */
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
  /** As an update has to repeat it. */
  readonly config: JsonObject;
  readonly replicas: number;
  readonly lastSequence: number;
  /** The tag that its placement asks for. */
  readonly tag: string | undefined;
  /** Undefined during an election. */
  readonly leader: string | undefined;
  readonly followers: readonly StreamFollower[];
  /** Undefined unless NATS is moving or scaling it. */
  readonly reconfiguration: Reconfiguration | undefined;
}

export interface StreamFollower {
  readonly server: string;
  /** Under load, this flickers for a follower that keeps up. */
  readonly isCurrent: boolean;
  /** For a server that was killed, this takes about three minutes. */
  readonly isOffline: boolean;
  /** It is offline, or the leader does not hear from it. */
  readonly isDown: boolean;
  /** Entries that it lacks. */
  readonly lag: number;
}

export interface Reconfiguration {
  /** What NATS is doing or waiting for, in its own words. */
  readonly status: string | undefined;
  /** The servers that the stream is to have and that are down. */
  readonly offlineServers: readonly string[];
}

/**
 * @returns undefined when the server that responds does not know the stream. That is no proof that it is gone: a server that
 * has just joined says the same.
 * @throws when nobody responds
 */
export async function streamInfo(
  connection: NatsConnection,
  stream: string,
): Promise<StreamInfo | undefined> {
  try {
    // https://docs.nats.io/reference/jetstream/api/stream/info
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
      // `active` is the nanoseconds since its last response, and 0 if this leader has had none.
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
