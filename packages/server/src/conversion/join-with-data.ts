/**
 * Joins a broker to its cluster. If its directory has the data of a single broker, the broker converts that data (ADR 163):
 *
 *  1. It copies the data into new streams. The files are still authoritative, so a restart begins this step again.
 *  2. It marks the directory as format 3. From here on the streams are authoritative, and a restart continues with step 3.
 *  3. It bootstraps the cluster, for which the other brokers have waited.
 *  4. It removes the files.
 */
import {
  ClusterError,
  joinCluster,
  type Cluster,
  type JoinedCluster,
  type JoiningBroker,
} from '@grevy/cluster';
import { SYSTEM_RUNTIME, whileWaiting } from '@grevy/runtime';
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { restoreConfigurationOfCluster } from '../backup/restore-configuration.js';
import { CONVERSION_ATTEMPTS } from '../limits.js';
import type { ConversionOptions } from './conversion-options.js';
import { requireConversionSpace } from './conversion-space.js';
import { copyIntoStreams } from './copy-into-streams.js';
import { fetchImportedHistory } from './imported-history.js';
import { SingleBrokerData } from './single-broker-data.js';

/**
 * Joins the cluster, after converting a single broker's data if the directory has any.
 * @throws the errors of `joinCluster` and `SingleBrokerData.open`, and if the data cannot be copied
 */
export async function joinWithData(
  options: ConversionOptions,
  broker: JoiningBroker,
): Promise<JoinedCluster> {
  const { settings } = options;
  const data = await SingleBrokerData.open(options);
  if (data === undefined)
    return joinCluster(settings, { ...broker, prepare: (cluster) => prepareEmptyBroker(cluster, options) });
  const bringsData = !data.directory.isConverted;
  options.logger.info(
    {},
    bringsData
      ? `${options.dataDirectory} has the data of a single broker. It moves into the cluster as soon as that can be bootstrapped`
      : 'The conversion to a cluster was interrupted, and is being completed',
  );
  try {
    const prepare = (cluster: Cluster) => convert(cluster, data, options);
    return await joinCluster(settings, { ...broker, bringsData, restore: data.carried.restore, prepare });
  } finally {
    await data.directory.close();
  }
}

async function prepareEmptyBroker(cluster: Cluster, options: ConversionOptions): Promise<void> {
  if (existsSync(join(options.dataDirectory, 'partitions'))) return;
  await cluster.untilBootstrapped();
  await fetchImportedHistory(cluster, options);
}

async function convert(cluster: Cluster, data: SingleBrokerData, options: ConversionOptions): Promise<void> {
  const { logger, stopped } = options;
  const report = (text: string) => logger.info({}, text);
  if (!data.directory.isConverted) {
    await whileWaiting(copyWithRetries(cluster, data, options), SYSTEM_RUNTIME, (seconds) =>
      report(`Still copying the data of the single broker into the cluster after ${seconds} s`),
    );
    await data.directory.noteConverted();
  }
  // The stored cluster configuration must be restored before `bootstrap`, which lets the other brokers start. Otherwise those
  // brokers would take the routing from their own settings. They would also not know if the data is only a copy that was restored
  // from a backup.
  await restoreConfigurationOfCluster(cluster.configuration, data.carried, report, stopped);
  await cluster.bootstrap();
  await data.removeReadModel();
  await fetchImportedHistory(cluster, options);
  await data.remove(cluster.configuration.current);
  report('The data of the single broker has moved into the cluster, and its own files have been removed');
}

/** Copies the data into the streams, and retries because an attempt may fail while another broker restarts. */
async function copyWithRetries(
  cluster: Cluster,
  data: SingleBrokerData,
  options: ConversionOptions,
): Promise<void> {
  for (let attempt = 1; ; attempt++) {
    try {
      await cluster.deletePartialImport();
      await requireConversionSpace(options);
      return await copyIntoStreams(cluster, data.directory, options);
    } catch (error) {
      if (error instanceof ClusterError) throw error;
      if (options.stopped?.aborted === true)
        throw new ClusterError('CLOSED', 'The broker was stopped while it was copying its data.');
      const problem = `The data of the single broker could not be copied into the cluster: ${String(error)}`;
      if (attempt === CONVERSION_ATTEMPTS) {
        const advice = 'Nothing is lost: start again, or start with the settings of the single broker.';
        throw new Error(`${problem} ${advice}`, { cause: error });
      }
      options.logger.warn({ error }, `${problem} This is retried`);
    }
  }
}
