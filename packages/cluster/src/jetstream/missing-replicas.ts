/** Finds the servers whose replica of a stream is incomplete, according to the stream's leader. */
import type { NatsConnection } from '@nats-io/transport-node';
import { streamInfo, type StreamFollower } from './stream-info.js';

export interface MissingReplica {
  readonly server: string;
  /** The number of entries of the stream's Raft log that the replica lacks. */
  readonly lag: number;
  readonly isAway: boolean;
}

/**
 * Returns the followers of a stream that have not caught up.
 * @throws when the stream has no leader at the moment
 */
export async function missingReplicas(
  connection: NatsConnection,
  stream: string,
): Promise<readonly MissingReplica[]> {
  return (await followersOf(connection, stream))
    .filter(({ isCurrent }) => !isCurrent)
    .map(({ server, lag, isDown }) => ({ server, lag, isAway: isDown }));
}

/**
 * Returns the followers of a stream.
 * @throws when the stream has no leader at the moment
 */
export async function followersOf(
  connection: NatsConnection,
  stream: string,
): Promise<readonly StreamFollower[]> {
  const info = await streamInfo(connection, stream);
  if (info === undefined) throw new Error(`NATS does not find stream ${stream}.`);
  return info.followers;
}
