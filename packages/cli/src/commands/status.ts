/** `grevy status`: the brokers and partitions of the cluster. */
import { GREVY_CLIENT, withClient, type GatewayOptions } from '../terminal/gateway-options.js';
import { printResult, type OutputOptions } from '../terminal/output.js';
import { formatTopology } from './format-topology.js';

export async function status(gateway: GatewayOptions, options: OutputOptions): Promise<void> {
  const topology = await withClient(gateway, GREVY_CLIENT, (client) => client.topology());
  printResult(options, formatTopology(topology), topology);
}
