/** Which servers do not have all of a stream, as its leader sees it. */
import type { NatsConnection } from '@nats-io/transport-node';
import { streamInfo, type StreamFollower } from './stream-info.js';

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
    .filter(({ isCurrent }) => !isCurrent)
    .map(({ server, lag, isDown }) => ({ server, lag, isAway: isDown }));
}

/** All servers of the stream but its leader. @throws when the stream has no leader at the moment */
export async function followersOf(
  connection: NatsConnection,
  stream: string,
): Promise<readonly StreamFollower[]> {
  const info = await streamInfo(connection, stream);
  if (info === undefined) throw new Error(`NATS does not find stream ${stream}.`);
  return info.followers;
}
