/**
 * Has the stream of a log led on the machine that leads its partition: an append saves a hop, and a machine that is lost
 * stops no partitions but its own.
 */
import type { NatsConnection } from '@nats-io/transport-node';
import { REQUEST_TIMEOUT_MS } from '../limits.js';
import type { HeldAppends } from './held-appends.js';
import { requestJetStream } from './jetstream-api.js';
import { followersOf } from './missing-replicas.js';

/** Where the servers tell who leads a stream from now on. */
export function electionSubject(stream: string): string {
  // https://docs.nats.io/reference/jetstream/advisory/stream-leader-elected
  return `$JS.EVENT.ADVISORY.STREAM.LEADER_ELECTED.${stream}`;
}

/**
 * Does nothing unless the server of the connection follows the stream and has all of it.
 * @param appends are held back meanwhile: a leader that steps down does not answer for what it has in hand
 * @throws when the stream does not answer, or has no new leader in time
 */
export async function leadStreamHere(
  connection: NatsConnection,
  stream: string,
  appends: HeldAppends,
): Promise<void> {
  const preferred = connection.info?.server_name;
  const followers = await followersOf(connection, stream);
  if (!followers.some(({ server, isCurrent }) => server === preferred && isCurrent)) return;
  await appends.during(async () => {
    const elections = connection.subscribe(electionSubject(stream), { max: 1, timeout: REQUEST_TIMEOUT_MS });
    try {
      await Promise.all([
        requestJetStream(connection, `STREAM.LEADER.STEPDOWN.${stream}`, { placement: { preferred } }),
        elections[Symbol.asyncIterator]().next(),
      ]);
    } finally {
      elections.unsubscribe();
    }
  });
}
