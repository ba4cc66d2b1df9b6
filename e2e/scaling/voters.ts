/** What the `nats-server` of a broker reports. Each function takes the directory that the broker keeps of its cluster. */
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { connect } from '@nats-io/transport-node';
import { metaGroupOf } from '../../packages/cluster/src/admission/stray-voters.js';
import { SystemAccount } from '../../packages/cluster/src/nats/system-account.js';

/** The names of the voters of JetStream, sorted. */
export async function votersOf(directory: string): Promise<readonly string[]> {
  return (await metaGroupAt(directory)).voters.map(({ name }) => name).sort();
}

export async function metaGroupAt(directory: string) {
  return metaGroupOf(await reportOf(directory));
}

/** The id changes with each start. */
export async function serverOf(directory: string) {
  const { server_id: id, tags } = await reportOf(directory);
  return { id, tags };
}

async function reportOf(directory: string) {
  const { listen, accounts } = JSON.parse(await readFile(join(directory, 'server.conf'), 'utf8'));
  const [{ user, password: pass }] = accounts.SYS.users;
  const connection = await connect({ servers: listen, user, pass, reconnect: false });
  try {
    return await new SystemAccount(connection).askOwnServer('VARZ');
  } finally {
    await connection.close();
  }
}
