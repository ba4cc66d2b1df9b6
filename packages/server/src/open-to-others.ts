/** What `grevy start` says when everybody who reaches the gateway may use it. */
import { isApiProtected, NO_AUTHENTICATION } from '@grevy/gateway';
import { isLoopback } from './loopback.js';
import type { ServerOptions } from './server-options.js';

type OpenedServer = Pick<ServerOptions, 'host' | 'gateway'>;

/** @returns the warning; undefined when callers sign in, or all are on this machine */
export function openToOthers({ host, gateway }: OpenedServer): string | undefined {
  const asksForCredentials = isApiProtected(gateway?.settings?.authentication ?? NO_AUTHENTICATION);
  const asksForCertificates = gateway?.tls?.clientCa !== undefined;
  if (asksForCredentials || asksForCertificates || isLoopback(host)) return undefined;
  return (
    'Other machines can use this server without signing in. `--host 127.0.0.1` restricts it to this machine; ' +
    'zeebe.broker.gateway.security.authentication.mode=identity requires a token from callers.'
  );
}
