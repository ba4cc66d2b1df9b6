/** What the shared log of a partition holds, as the `nats-server` of a broker says. */
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { connect, type NatsConnection } from '@nats-io/transport-node';
import { isObject, requestJetStream } from '../../cluster/src/jetstream/jetstream-api.js';
import { logSize, type LogSize } from '../../cluster/src/jetstream/log-size.js';
import { missingReplicas, type MissingReplica } from '../../cluster/src/jetstream/missing-replicas.js';

interface Configuration {
  readonly listen: string;
  readonly accounts: { readonly GREVY: { readonly users: readonly [{ user: string; password: string }] } };
}

/** @param directory that the broker keeps of its cluster */
export function logExtent(directory: string, stream: string): Promise<LogSize> {
  return askServer(directory, (connection) => logSize(connection, stream));
}

export function readMissingReplicas(directory: string, stream: string): Promise<readonly MissingReplica[]> {
  return askServer(directory, (connection) => missingReplicas(connection, stream));
}

/** The name of the server that leads the stream. */
export async function leaderOfStream(directory: string, stream: string): Promise<unknown> {
  const { cluster } = await askServer(directory, (connection) =>
    requestJetStream(connection, `STREAM.INFO.${stream}`),
  );
  return isObject(cluster) ? cluster['leader'] : undefined;
}

/** Connects to the server for as long as `ask` takes. */
export async function askServer<Answer>(
  directory: string,
  ask: (connection: NatsConnection) => Promise<Answer>,
): Promise<Answer> {
  const text = await readFile(join(directory, 'server.conf'), 'utf8');
  const { listen, accounts } = JSON.parse(text) as Configuration;
  const [{ user, password: pass }] = accounts.GREVY.users;
  const connection = await connect({ servers: listen, user, pass, reconnect: false });
  try {
    return await ask(connection);
  } finally {
    await connection.close();
  }
}
