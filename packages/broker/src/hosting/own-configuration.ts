/** The configuration of a single broker. Until a configuration has been stored, it is derived from the settings. */
import { initialConfiguration, type ConfigurationStore } from '@grevy/scaling';
import type { BrokerLogger } from '../broker-logger.js';
import { ConfigurationFile } from '../data-directory/configuration-file.js';
import { DataDirectoryError } from '../data-directory/data-directory-error.js';
import type { DataDirectory } from '../data-directory/data-directory.js';

export const DEFAULT_CLUSTER_ID = 'zeebe-cluster';

export interface BootstrapSettings {
  readonly partitionCount?: number | undefined;
  readonly clusterId?: string | undefined;
  readonly logger: BrokerLogger;
}

/**
 * Opens the configuration store of a single broker.
 * @param directory if undefined, the configuration is kept in memory
 * @throws {DataDirectoryError} CORRUPT, CONVERTED
 */
export async function openOwnConfiguration(
  directory: DataDirectory | undefined,
  { partitionCount = 1, clusterId = DEFAULT_CLUSTER_ID, logger }: BootstrapSettings,
): Promise<ConfigurationStore> {
  if (directory?.isConverted === true) {
    throw new DataDirectoryError(
      'CONVERTED',
      `The data directory ${directory.path} has been converted to that of a cluster, which has its logs. Start this broker with ` +
        'the settings of that cluster. To go back to a single broker, take a backup and restore it into an empty directory.',
    );
  }
  const dimensions = { clusterSize: 1, partitionsCount: partitionCount, replicationFactor: 1 };
  const store = await ConfigurationFile.open(directory?.path, initialConfiguration(clusterId, dimensions));
  const { version, partitions } = store.current;
  if (version === 1 && directory?.hasAddedPartitions === true) {
    throw new DataDirectoryError(
      'CORRUPT',
      `Partitions have been added to the data directory ${directory.path}, but its file cluster-configuration.json is missing: restore it from a backup.`,
    );
  }
  // Warn if the configured partition count differs from the real one. A configured count of 1 is exempt, because it is the
  // default and so may not have been set at all.
  if (partitionCount !== 1 && partitionCount !== partitions.length) {
    logger.warn(
      { configured: partitionCount, actual: partitions.length },
      `The settings ask for ${partitionCount} partitions, but this broker has ${partitions.length}. The setting only counts at the first start; 'grevy cluster scale' adds partitions`,
    );
  }
  return store;
}
