/** Opens the management port of a server or a standalone gateway. */
import { hostname } from 'node:os';
import { type ManagementOptions, ManagementServer } from '@grevy/management';
import { isLoopback } from './loopback.js';

/** The options of a server that concern the port. */
interface PortOptions {
  readonly host: string;
  readonly advertisedHost?: string | undefined;
  readonly managementHost?: string | undefined;
  readonly managementPort: number;
  readonly managementBasePath?: string | undefined;
  readonly managementHostNames?: readonly string[] | undefined;
  readonly rest?: { readonly hostNames: readonly string[] } | undefined;
}

/** @throws Error when the address cannot be bound */
export function openManagementPort(
  options: PortOptions,
  endpoints: ManagementOptions['endpoints'],
): Promise<ManagementServer> {
  const { managementHost: host = options.host, managementPort: port, advertisedHost = host } = options;
  const configured = options.managementHostNames ?? options.rest?.hostNames ?? [];
  const hostNames = [host, advertisedHost, hostname(), ...configured];
  return ManagementServer.start({
    host,
    port,
    endpoints,
    basePath: options.managementBasePath,
    hostNames,
    isLoopback: isLoopback(host),
  });
}
