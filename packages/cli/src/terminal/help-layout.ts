/** Adds the flags that say how to reach the server. */
import type { Command } from 'commander';
import { addFlags } from './flag-options.js';
import { GATEWAY_FLAGS, REST_ADDRESS_FLAG } from './gateway-options.js';

/** The heading of these flags in the help. */
export const CONNECTION = 'Connection:';

/** For commands that only talk to the gateway. */
export function addGatewayFlags(command: Command): void {
  addFlags(command, GATEWAY_FLAGS, CONNECTION);
}

/** For commands that also need the API `/v2`. */
export function addServerFlags(command: Command): void {
  addFlags(command, [REST_ADDRESS_FLAG, ...GATEWAY_FLAGS], CONNECTION);
}
