/**
 * Moves the leader of a log's stream to the machine that leads the partition. An append then saves a network hop, and the loss of
 * a machine stops only the partitions that it leads.
 */
import { headers, type NatsConnection } from '@nats-io/transport-node';
import { LOG_PROBE_TIMEOUT_MS, REQUEST_TIMEOUT_MS } from '../limits.js';
import type { HeldAppends } from './held-appends.js';
import { requestJetStream } from './jetstream-api.js';
import { followersOf } from './missing-replicas.js';

/** Returns the subject on which the servers announce a stream's new leader. */
export function electionSubject(stream: string): string {
  // The subject is documented at https://docs.nats.io/reference/jetstream/advisory/stream-leader-elected
  return `$JS.EVENT.ADVISORY.STREAM.LEADER_ELECTED.${stream}`;
}

/**
 * Makes the connection's server the leader of a stream. Does nothing unless that server is a fully caught-up follower.
 * @param appends are held back meanwhile, because a leader that steps down does not respond to its pending appends
 * @throws if the stream does not respond, or has no new leader in time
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

/**
 * Asks NATS to move a stream's leadership to this connection's server, without first checking the stream as `leadStreamHere`
 * does. A current leader with a slow disk would not answer those checks in time. NATS rejects the request if this server already
 * leads.
 */
export function claimStream(connection: NatsConnection, stream: string): void {
  const placement = { preferred: connection.info?.server_name };
  requestJetStream(connection, `STREAM.LEADER.STEPDOWN.${stream}`, { placement }).catch(() => undefined);
}

/**
 * Returns whether the stream's leader responds. It publishes a probe message on the stream's subject, where only the leader
 * listens. The probe expects an impossible sequence number, so the leader rejects it instead of storing it.
 */
export async function probeStream(connection: NatsConnection, subject: string): Promise<boolean> {
  const expectation = headers();
  expectation.set('Nats-Expected-Last-Sequence', String(Number.MAX_SAFE_INTEGER));
  try {
    await connection.request(subject, '', { headers: expectation, timeout: LOG_PROBE_TIMEOUT_MS });
    return true;
  } catch {
    return false;
  }
}
