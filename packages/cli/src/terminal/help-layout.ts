/** Help texts of grevy: what a command does comes first, how to reach the server last, since few need it. */
import { Help, type Command } from 'commander';
import { addFlags } from './flag-options.js';
import { GATEWAY_FLAGS, REST_ADDRESS_FLAG } from './gateway-options.js';

const CONNECTION = 'Connection:';

/** For commands that only talk to the gateway. */
export function addGatewayFlags(command: Command): void {
  addFlags(command, GATEWAY_FLAGS, CONNECTION);
}

/** For commands that also need the API `/v2`. */
export function addServerFlags(command: Command): void {
  addFlags(command, [REST_ADDRESS_FLAG, ...GATEWAY_FLAGS], CONNECTION);
}

/** Commander puts the options of a command before the commands below it. */
export function formatHelp(command: Command, helper: Help): string {
  const sections = Help.prototype.formatHelp.call(helper, command, helper).trimEnd().split('\n\n');
  const isConnection = (section: string): boolean => section.startsWith(CONNECTION);
  return `${[...sections.filter((section) => !isConnection(section)), ...sections.filter(isConnection)].join('\n\n')}\n`;
}
