/** `grevy connectors`: runs the connectors against a gateway until Ctrl-C. */
import type { Log } from '@grevy/connectors';
import { tuneGarbageCollection } from '@grevy/runtime';
import type { ConnectorFlags, ManagementFlags } from '../../connectors/connector-options.js';
import { launchConnectors, optionsOfFlags } from '../../connectors/launch-connectors.js';
import type { FlagValues } from '../../terminal/flag-options.js';
import { clientOptionsOf, GREVY_CLIENT, gatewayOptions } from '../../terminal/gateway-options.js';
import { stopSignal } from '../../terminal/stop-signals.js';

export interface ConnectorsCommandOptions extends ConnectorFlags, ManagementFlags {
  readonly json?: boolean;
}

export async function connectors(options: ConnectorsCommandOptions, flags: FlagValues): Promise<void> {
  const log = lineLog(options.json === true);
  const signal = stopSignal(() => log.warn('Stopping immediately: jobs in progress are run again later'));
  const client = clientOptionsOf(gatewayOptions(flags), GREVY_CLIENT);
  const { managementHost, managementPort } = options;
  const running = await launchConnectors(
    { ...(await optionsOfFlags(options)), client, managementHost, managementPort },
    log,
  );
  tuneGarbageCollection();
  log.info('Connectors are ready!');
  log.info(
    `${await signal}: stopping. Jobs in progress are completed; press Ctrl-C again to stop immediately.`,
  );
  await running.stop();
  log.info('Stopped');
}

function lineLog(isJson: boolean): Log {
  const writer = (level: string) => (message: string) => {
    const time = new Date().toISOString();
    // Control characters are removed, because messages quote remote responses, which must not forge a log line or control the
    // terminal.
    const line = isJson
      ? JSON.stringify({ time, level, message })
      : `${time} ${level} ${message.replace(/\p{Cc}+/gu, ' ')}`;
    process.stdout.write(`${line}\n`);
  };
  return { debug: () => undefined, info: writer('INFO'), warn: writer('WARN'), error: writer('ERROR') };
}
