/** `grevy status`: the brokers and partitions of the cluster, its running transfers, and what is down. */
import type { ClusterStatus } from '@grevy/api';
import type { ClientSettings } from '@grevy/client';
import { STATUS_TRANSFERS_TIMEOUT_MS } from '../../limits.js';
import { restTransport } from '../../rest/rest-address.js';
import { RestClient } from '../../rest/rest-client.js';
import { CommandFailure } from '../../terminal/failure.js';
import type { FlagValues } from '../../terminal/flag-options.js';
import { GREVY_CLIENT, gatewayOptions, withClient } from '../../terminal/gateway-options.js';
import { outageSentences } from '../../terminal/outage.js';
import { printResult, type OutputOptions } from '../../terminal/output.js';
import { type BrokerTransfer, formatStatus, formatTransfers } from './format-topology.js';

export async function status(flags: FlagValues, options: OutputOptions): Promise<void> {
  await withClient(gatewayOptions(flags), GREVY_CLIENT, async (client) => {
    const topology = await client.topology();
    const transfers = topology.grevyVersion === undefined ? [] : await readTransfers(flags, client.settings);
    const lines = [
      formatStatus(topology, client.settings.address),
      ...formatTransfers(transfers),
      ...outageSentences(topology),
    ];
    printResult(options, lines.join('\n'), { ...topology, ...(transfers.length > 0 && { transfers }) });
  });
}

/**
 * Reads the running transfers over the REST API. `grevy status` also succeeds without that API or the permission for it, because
 * the topology needs neither.
 */
async function readTransfers(
  flags: FlagValues,
  settings: ClientSettings,
): Promise<readonly BrokerTransfer[]> {
  const isAddressGiven = Boolean(
    flags.optionalText('restAddress') ||
    process.env['ZEEBE_REST_ADDRESS'] ||
    process.env['CAMUNDA_REST_ADDRESS'],
  );
  // If the gateway is not on its default port, the default REST port may belong to another server.
  if (!isAddressGiven && !settings.address.endsWith(':26500')) return [];
  const rest = new RestClient(
    restTransport(flags, { ...settings, requestTimeoutMs: STATUS_TRANSFERS_TIMEOUT_MS }),
  );
  try {
    const cluster = await rest.send<Partial<ClusterStatus> | undefined>('GET', '/grevy/cluster');
    return (cluster?.brokers ?? []).flatMap(({ nodeId, transfers = [] }) =>
      transfers.map((each) => ({ nodeId, ...each })),
    );
  } catch (error) {
    if (error instanceof CommandFailure) return [];
    throw error;
  }
}
