/** The voters of JetStream, as the `nats-server` of a broker sees them. */
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { connect } from '@nats-io/transport-node';
import { metaGroupOf } from '../src/admission/stray-voters.js';
import { SystemAccount } from '../src/nats/system-account.js';

/** Their names, sorted. @param directory that the broker keeps of its cluster */
export async function votersOf(directory: string): Promise<readonly string[]> {
  const { listen, accounts } = JSON.parse(await readFile(join(directory, 'server.conf'), 'utf8'));
  const [{ user, password: pass }] = accounts.SYS.users;
  const connection = await connect({ servers: listen, user, pass, reconnect: false });
  try {
    const { voters } = metaGroupOf(await new SystemAccount(connection).askOwnServer('VARZ'));
    return voters.map(({ name }) => name).sort();
  } finally {
    await connection.close();
  }
}
