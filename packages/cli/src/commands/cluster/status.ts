/** `grevy status`: the brokers and partitions of the cluster. */
import { GREVY_CLIENT, withClient, type GatewayOptions } from '../../terminal/gateway-options.js';
import { printResult, type OutputOptions } from '../../terminal/output.js';
import { formatStatus } from './format-topology.js';

export async function status(gateway: GatewayOptions, options: OutputOptions): Promise<void> {
  await withClient(gateway, GREVY_CLIENT, async (client) => {
    const topology = await client.topology();
    printResult(options, formatStatus(topology, client.settings.address), topology);
  });
}
