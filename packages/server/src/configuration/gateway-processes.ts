/** How many gateways share the port. */
import { SETTINGS, type Configuration } from '@grevy/configuration';
import { CORES_PER_GATEWAY, MAX_GATEWAYS_BY_DEFAULT } from '../limits.js';

/**
 * Returns the number of gateway processes. The default is at most one per partition, because one gateway can keep a partition
 * busy. On a machine with few cores the default is lower, because further processes would only use memory.
 */
export function gatewayProcesses(configuration: Configuration, cores: number): number {
  const given = configuration.value(SETTINGS['grevy.gateway.processes']);
  if (given !== undefined) return given;
  if (!configuration.value(SETTINGS['zeebe.broker.gateway.enable'])) return 1;
  const isAlone = configuration.value(SETTINGS['zeebe.standalone.gateway']);
  const partitions = configuration.value(SETTINGS['zeebe.broker.cluster.partitionsCount']);
  const useful = Math.min(MAX_GATEWAYS_BY_DEFAULT, isAlone ? Infinity : partitions);
  return Math.max(1, Math.min(useful, Math.floor(cores / CORES_PER_GATEWAY)));
}
