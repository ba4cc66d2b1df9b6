/** Checks whether the files of a single broker can be moved into a cluster, and removes them afterwards. */
import { ConfigurationFile, DataDirectory, partitionIdsIn, partitionRoot } from '@grevy/broker';
import { ClusterError, BOOTSTRAP_NODE_ID } from '@grevy/cluster';
import { isAddingPartitions, replicaOf, type ClusterConfiguration } from '@grevy/scaling';
import { existsSync, readdirSync } from 'node:fs';
import { rm } from 'node:fs/promises';
import { join, resolve, sep } from 'node:path';
import type { CarriedConfiguration } from '../backup/restore-configuration.js';
import { documentsDirectory } from '../documents/file-storage.js';
import { readModelDirectory } from '../read-model/start-read-model.js';
import type { ConversionOptions } from './conversion-options.js';

/** The files that only a replica of a cluster writes, and a single broker never has. */
const FILES_OF_REPLICA = ['seen.json', 'owner.json'];

export class SingleBrokerData {
  private constructor(
    /** The locked data directory. The caller of `open` must close it. */
    readonly directory: DataDirectory,
    readonly carried: CarriedConfiguration,
    private readonly options: ConversionOptions,
  ) {}

  /**
   * Opens a single broker's files, or returns undefined if the directory has none.
   * @throws {ClusterError} SETTINGS if they do not fit the settings
   * @throws {DataDirectoryError} in the same cases as `DataDirectory.open`
   */
  static async open(options: ConversionOptions): Promise<SingleBrokerData | undefined> {
    const { dataDirectory } = options;
    const roots = (await partitionIdsIn(dataDirectory)).map((id) => partitionRoot(dataDirectory, id));
    if (!roots.some(hasLocalLog) || roots.some(isOfReplica)) return undefined;
    const stored = await ConfigurationFile.stored(dataDirectory);
    const partitionCount = stored?.partitions.length ?? roots.length;
    const problem = problemOf(options, partitionCount, stored);
    if (problem !== undefined) {
      const message = `${dataDirectory} has the data of a single broker, which has not been changed. ${problem}`;
      throw new ClusterError('SETTINGS', message);
    }
    const firstCount = stored?.routing.messagePartitionCount ?? partitionCount;
    const directory = await DataDirectory.open(dataDirectory, firstCount);
    return new SingleBrokerData(
      directory,
      { routing: firstCount < partitionCount ? stored?.routing : undefined, restore: stored?.restore },
      options,
    );
  }

  removeReadModel(): Promise<void> {
    return remove(readModelDirectory(this.directory.path));
  }

  /** Removes the single broker's files. The checkpoints of this broker's replicas and the refused records are kept. */
  async remove(configuration: ClusterConfiguration): Promise<void> {
    const { path } = this.directory;
    if (!this.#isDocumentsDirectoryConfigured()) await remove(documentsDirectory(path));
    const partitionIds = await this.directory.partitionIds();
    for (const partitionId of partitionIds) {
      const root = this.directory.rootOf(partitionId);
      await remove(join(root, 'exporters.json'));
      if (replicaOf(configuration, partitionId, BOOTSTRAP_NODE_ID) === undefined)
        await remove(join(root, 'state'));
    }
    // Remove the logs before the configuration file. If this is interrupted while a log remains, the next start needs the
    // configuration to finish the removal.
    for (const partitionId of partitionIds) await remove(join(this.directory.rootOf(partitionId), 'log'));
    await ConfigurationFile.remove(path);
  }

  /** Returns whether a configured store uses the built-in store's directory, which must then be kept. */
  #isDocumentsDirectoryConfigured(): boolean {
    const builtIn = resolve(documentsDirectory(this.directory.path)) + sep;
    return Object.values(this.options.documents?.stores ?? {}).some(
      (store) => store.kind === 'directory' && (resolve(store.directory) + sep).startsWith(builtIn),
    );
  }
}

function problemOf(
  { settings: { nodeId, partitionsCount } }: ConversionOptions,
  existingCount: number,
  stored: ClusterConfiguration | undefined,
): string | undefined {
  if (nodeId !== BOOTSTRAP_NODE_ID) {
    return (
      `Only broker ${BOOTSTRAP_NODE_ID} can bring data into a cluster, and this one has node id ${nodeId}. Start it with node id ` +
      `${BOOTSTRAP_NODE_ID} and all others with empty data directories, or start it with an empty one. The data of several brokers cannot be merged.`
    );
  }
  if (stored !== undefined && isAddingPartitions(stored)) {
    return "Partitions are being added to it. Start it as a single broker, and wait with 'grevy cluster status --wait' until that is complete.";
  }
  if (partitionsCount === existingCount) return undefined;
  return (
    `It has ${existingCount} partition(s), not ${partitionsCount}. Set zeebe.broker.cluster.partitionsCount to ${existingCount} ` +
    "on all brokers. 'grevy cluster scale' adds partitions afterwards."
  );
}

function hasLocalLog(root: string): boolean {
  const log = join(root, 'log');
  return existsSync(log) && readdirSync(log).length > 0;
}

function isOfReplica(root: string): boolean {
  return FILES_OF_REPLICA.some((name) => existsSync(join(root, name)));
}

function remove(path: string): Promise<void> {
  return rm(path, { recursive: true, force: true });
}
