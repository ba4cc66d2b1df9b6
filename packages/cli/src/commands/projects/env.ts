/** `grevy env`: prints the variables that point clients at a server, or runs a program with them. */
import { GrevyClient } from '@grevy/client';
import { endpointOf } from '@grevy/runtime/outgoing/host-pattern';
import { clientVariables } from '../../dev/client-variables.js';
import { restTransport } from '../../rest/rest-address.js';
import { UsageFailure } from '../../terminal/failure.js';
import type { FlagValues } from '../../terminal/flag-options.js';
import { gatewayOptions } from '../../terminal/gateway-options.js';
import { printResult, type OutputOptions } from '../../terminal/output.js';
import { runAttached } from '../../terminal/run-attached.js';
import { ASSIGNMENTS, usersShell, type Shell } from '../../terminal/shell-syntax.js';

export interface EnvOptions extends OutputOptions {
  readonly shell?: Shell;
}

export async function env(command: readonly string[], flags: FlagValues, options: EnvOptions): Promise<void> {
  const variables = await variablesOf(flags);
  if (command.length > 0) {
    if (options.json === true || options.shell !== undefined)
      throw new UsageFailure('--json and --shell are for printing the variables, so they take no command');
    process.exit(await runAttached(command, variables));
  }
  const assignment = ASSIGNMENTS[options.shell ?? usersShell()];
  // A shell cannot set a name with a dot or a dash, which only another program can have put into the environment.
  const lines = Object.entries(variables).flatMap(([name, value = '']) =>
    /^\w+$/.test(name) ? assignment(name, value) : [],
  );
  printResult(options, lines.join('\n'), variables);
}

/** @throws UsageFailure if an address is invalid, or the two addresses might lead to different servers */
async function variablesOf(flags: FlagValues): Promise<NodeJS.ProcessEnv> {
  const { address, host, port, restAddress, isInsecure } = gatewayOptions(flags);
  // The shell's variables are not read, because they name the server from which the program is to be turned away.
  const tls = isInsecure === undefined ? undefined : !isInsecure;
  const client = new GrevyClient({ address, host, port, restAddress, tls, environment: {} });
  await client.close();
  const { settings } = client;
  if (!URL.canParse(`http://${settings.address}`) || !/^[\w.:[\]-]+$/.test(settings.address))
    throw new UsageFailure(
      `The gateway needs an address such as localhost:26500, but got "${settings.address}"`,
    );
  const gatewayAddress = endpointOf(new URL(`http://${settings.address}`));
  // Newer clients use both protocols, so a default for one address could let a worker take the jobs of another server.
  if (restAddress ? !(address || host || port) : gatewayAddress.port !== 26500) {
    throw new UsageFailure(
      `Add ${restAddress ? '--address' : '--rest-address'}, because its default may belong to another server than the one that you have named.`,
    );
  }
  const restUrl = restTransport(flags, settings).root.replace(/\/v2$/, '');
  return clientVariables({ gatewayAddress, hasGatewayTls: settings.tls !== undefined, restUrl }, process.env);
}
