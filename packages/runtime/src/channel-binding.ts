/** Enforces channel binding for PostgreSQL. The driver `pg` uses it if the server offers it, but cannot require it. */
import type { EventEmitter } from 'node:events';
import type { Duplex } from 'node:stream';

interface PostgresClient {
  readonly connection: EventEmitter & { readonly stream: Duplex };
  connect(): Promise<unknown>;
}

/**
 * Connects a client, and requires SCRAM with channel binding.
 * @param client a client that is configured with TLS and `enableChannelBinding`
 * @param unbound the error to throw if the server uses any other authentication method, or no method
 */
export async function connectWithChannelBinding(client: PostgresClient, unbound: Error): Promise<void> {
  const server = { hasProvedItself: false };
  const { connection } = client;
  const abort = (): void => void connection.stream.destroy(unbound);
  // Abort if the server asks for a plain or MD5 password. These listeners run before the PostgreSQL driver's own, so the driver
  // never sends the password.
  connection.on('authenticationCleartextPassword', abort).on('authenticationMD5Password', abort);
  connection.on('authenticationSASL', ({ mechanisms }: { mechanisms: readonly string[] }) => {
    if (!mechanisms.includes('SCRAM-SHA-256-PLUS')) abort();
  });
  connection.on('authenticationSASLFinal', () => (server.hasProvedItself = true));
  await client.connect();
  if (!server.hasProvedItself) throw unbound;
}
