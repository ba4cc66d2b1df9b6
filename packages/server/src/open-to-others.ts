/** Builds the warning that `grevy start` prints if everybody who can reach the gateway may use it. */
import { isApiProtected, NO_AUTHENTICATION } from '@grevy/gateway';
import { isLoopback } from './loopback.js';
import type { ServerOptions } from './server-options.js';

type OpenedServer = Pick<ServerOptions, 'host' | 'gateway'>;

export function isProtected({ gateway }: OpenedServer): boolean {
  const asksForCredentials = isApiProtected(gateway?.settings?.authentication ?? NO_AUTHENTICATION);
  const asksForCertificates = gateway?.tls?.clientCa !== undefined;
  return asksForCredentials || asksForCertificates;
}

/** Returns a warning if other machines can use the server without signing in, and undefined otherwise. */
export function openToOthers(server: OpenedServer): string | undefined {
  if (isProtected(server) || isLoopback(server.host)) return undefined;
  return (
    'Other machines can use this server without signing in. `--host 127.0.0.1` restricts it to this machine; ' +
    'zeebe.broker.gateway.security.authentication.mode=identity requires a token from callers.'
  );
}
