/** Adds the flags that say how to reach the server. */
import type { Command } from 'commander';
import { addFlags } from './flag-options.js';
import { GATEWAY_FLAGS, REST_ADDRESS_FLAG } from './gateway-options.js';

/** The heading under which the help lists the connection flags. */
export const CONNECTION = 'Connection:';

/** Adds the connection flags. A command takes both addresses even if it needs one, so that a script can pass them to all. */
export function addServerFlags(command: Command): void {
  addFlags(command, [REST_ADDRESS_FLAG, ...GATEWAY_FLAGS], CONNECTION);
}

/** Adds the flags that say where the server is, for a command that does not connect to it and reads none of their variables. */
export function addAddressFlags(command: Command): void {
  const flags = [REST_ADDRESS_FLAG, ...GATEWAY_FLAGS]
    .filter(({ name }) => ['restAddress', 'address', 'host', 'port', 'insecure'].includes(name))
    .map((flag) => ({ ...flag, description: flag.description.replace(/ZEEBE_\w+, | \(ZEEBE_\w+\)/, '') }));
  addFlags(command, flags, CONNECTION);
}

/** Adds the flags of a command that calls the management port of a broker or gateway. */
export function addManagementFlags(command: Command): void {
  command
    .option('--management-address <address>', 'management port of a broker or gateway', '127.0.0.1:9600')
    .option('--json', 'print JSON');
}
