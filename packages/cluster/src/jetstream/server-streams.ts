/**
 * Asks one `nats-server` which streams and messages it has on its own disk. Asking the stream's leader is not enough: it reports
 * a follower as current as soon as that has joined the Raft group, while most messages may still be in transit (ADR 165).
 */
import type { SystemAccount } from '../nats/system-account.js';
import { objectOf, objectsOf } from './jetstream-api.js';

/** The last sequence of each stream that the server has, by name; undefined while the server is down or keeps no streams. */
export type ServerStreams = ReadonlyMap<string, number> | undefined;

export async function serverStreams(system: SystemAccount, server: string): Promise<ServerStreams> {
  // https://docs.nats.io/running-a-nats-service/nats_admin/monitoring#jetstream-information-jsz
  const report = await system.askServer(server, 'JSZ', { streams: true }).catch(() => undefined);
  if (report === undefined || report['disabled'] === true) return undefined;
  const streams = objectsOf(report['account_details']).flatMap((account) =>
    objectsOf(account['stream_detail']),
  );
  return new Map(streams.map(({ name, state }) => [String(name), Number(objectOf(state)['last_seq'])]));
}
