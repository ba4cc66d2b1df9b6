/** Adds the flags that say how to reach the server. */
import type { Command } from 'commander';
import { addFlags } from './flag-options.js';
import { GATEWAY_FLAGS, REST_ADDRESS_FLAG } from './gateway-options.js';

/** The heading under which the help lists the connection flags. */
export const CONNECTION = 'Connection:';

/** Adds the connection flags of a command that uses only the gRPC gateway. */
export function addGatewayFlags(command: Command): void {
  addFlags(command, GATEWAY_FLAGS, CONNECTION);
}

/** Adds the connection flags of a command that also uses the REST API. */
export function addServerFlags(command: Command): void {
  addFlags(command, [REST_ADDRESS_FLAG, ...GATEWAY_FLAGS], CONNECTION);
}
