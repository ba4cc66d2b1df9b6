/** Puts a backup into an empty data directory, or into those of a new cluster (spec 15 §13.4). */
import { partitionsOf, replicasOf } from '@grevy/scaling';
import { createWriteStream } from 'node:fs';
import { readdir, rm } from 'node:fs/promises';
import { join } from 'node:path';
import { Readable } from 'node:stream';
import { pipeline } from 'node:stream/promises';
import { type BackupStore, ConfigurationFile, DataDirectory, DEFAULT_CLUSTER_ID } from '@grevy/broker';
import { SegmentLog } from '@grevy/log';
import { SYSTEM_RUNTIME, whileWaiting } from '@grevy/runtime';
import { DATA_FILE } from '@grevy/store';
import { sharesLogs, type ConfiguredCluster } from '../configuration/cluster-options.js';
import { documentsDirectory, FileStorage } from '../documents/file-storage.js';
import { secretFileOf } from '../session-secret/secret-file.js';
import { DOCUMENTS_ARCHIVE, restoreDocuments } from './documents-archive.js';
import { importIntoStreams, importRecords, type PartitionSource } from './import-partition.js';
import { type BackupSettings, openBackupStore } from './open-backup-store.js';
import { type Manifest, manifestOf, nameOf, readManifests } from './manifest.js';
import { moveReadModelAside, restoreReadModel } from './restore-read-model.js';
import { restoreRoutingOfBroker, restoreRoutingOfCluster } from './restore-routing.js';

export interface RestoreOptions {
  readonly backupId: number;
  readonly backups: BackupSettings;
  readonly dataDirectory: string;
  /** That of the settings. A backup with added partitions brings its own. */
  readonly partitionCount: number;
  /** Of a single broker. */
  readonly clusterId?: string | undefined;
  readonly cluster: ConfiguredCluster | undefined;
  /** Is told what is being done. */
  readonly report: (text: string) => void;
}

/**
 * The data directory must have no partitions; it has none after a failure either. The brokers of a cluster have to restore
 * at the same time.
 * @throws Error which says what is missing
 */
export function restoreBackup(options: RestoreOptions): Promise<void> {
  const { backupId, report } = options;
  return whileWaiting(restoreAll(options), SYSTEM_RUNTIME, (seconds) =>
    report(`Still restoring backup ${backupId} after ${seconds} s.`),
  );
}

async function restoreAll(options: RestoreOptions): Promise<void> {
  const { backupId, backups, dataDirectory, partitionCount, cluster, report } = options;
  const store = openBackupStore(backups);
  const manifests = await wholeBackup(store, backupId, partitionCount);
  const present = await readdir(join(dataDirectory, 'partitions')).catch(() => []);
  if (present.length > 0) {
    throw new Error(
      `The data directory ${dataDirectory} already contains partitions: restore into an empty one.`,
    );
  }
  if ((await ConfigurationFile.stored(dataDirectory)) !== undefined) {
    throw new Error(
      `The data directory ${dataDirectory} already contains the configuration of a cluster: restore into an empty one.`,
    );
  }
  const routing = manifests[0]?.routing;
  if (routing !== undefined) {
    report(
      `The backup has ${manifests.length} partitions. Messages stay on the ${routing.messagePartitionCount} of its first start.`,
    );
  }
  const existing: readonly string[] = await readdir(dataDirectory).catch(() => []);
  const directory = await DataDirectory.open(dataDirectory, routing?.messagePartitionCount ?? partitionCount);
  // The backup lacks the sign-outs after it, so no session from before the restore may go on.
  await rm(secretFileOf(dataDirectory), { force: true });
  const aside = await moveReadModelAside(dataDirectory);
  if (aside !== undefined) report(`The read model that was in the data directory is now in ${aside}.`);
  try {
    if (sharesLogs(cluster)) await restoreCluster(options, cluster, store, manifests);
    else {
      const { clusterId = DEFAULT_CLUSTER_ID } = options;
      if (routing !== undefined) await restoreRoutingOfBroker(dataDirectory, clusterId, routing);
      await restoreReadModel(store, manifests, dataDirectory, undefined);
      for (const manifest of manifests) {
        await restorePartition(directory, store, manifest);
        if (manifest.hasDocuments !== true) continue;
        const storage = new FileStorage(documentsDirectory(dataDirectory));
        await restoreDocuments(store.read(nameOf(manifest, DOCUMENTS_ARCHIVE)), storage);
      }
    }
  } catch (error) {
    // What was there before, such as the replicated logs of an earlier cluster, is not ours to remove.
    for (const name of [
      'partitions',
      'read-model',
      'cluster-configuration.json',
      ...['nats', 'documents', 'format.json'].filter((each) => !existing.includes(each)),
    ]) {
      await rm(join(dataDirectory, name), { recursive: true, force: true });
    }
    throw error;
  } finally {
    await directory.close();
  }
}

async function wholeBackup(
  store: BackupStore,
  backupId: number,
  partitionCount: number,
): Promise<readonly Manifest[]> {
  const manifests = (await readManifests(store, partitionCount)).filter(
    (manifest) => manifest.backupId === backupId,
  );
  if (manifests.length === 0) throw new Error(`Backup with id ${backupId} does not exist`);
  const first = manifests.find(({ isUnreadable }) => isUnreadable !== true);
  if (first !== undefined && first.routing === undefined && first.partitionsCount !== partitionCount) {
    throw new Error(
      `Backup ${backupId} has ${first.partitionsCount} partition(s), not ${partitionCount}: set zeebe.broker.cluster.partitionsCount.`,
    );
  }
  return Array.from({ length: first?.partitionsCount ?? partitionCount }, (_, index) => {
    const found = manifestOf(manifests, index + 1);
    if (found?.state === 'COMPLETED') return found;
    const reason = found?.isUnreadable === true ? ` due to ${found.failureReason}` : '';
    throw new Error(
      `Backup ${backupId} is incomplete: partition ${index + 1} is ${found?.state ?? 'missing'}${reason}.`,
    );
  });
}

async function restorePartition(
  directory: DataDirectory,
  store: BackupStore,
  manifest: Manifest,
): Promise<void> {
  const { partitionId, snapshotFiles, firstPosition = 1 } = manifest;
  const directories = await directory.partition(partitionId);
  for (const file of snapshotFiles) {
    const source = Readable.from(store.read(nameOf(manifest, `snapshot/${file}`)));
    await pipeline(source, createWriteStream(join(directories.state, file), { flush: true }));
  }
  const log = await SegmentLog.open({ directory: directories.log, partitionId, firstPosition });
  try {
    await importRecords(log, sourceOf(store, manifest), log.end);
  } finally {
    await log.close();
  }
}

async function restoreCluster(
  { dataDirectory, report }: RestoreOptions,
  configured: ConfiguredCluster,
  store: BackupStore,
  manifests: readonly Manifest[],
): Promise<void> {
  const settings = { ...configured.settings, partitionsCount: manifests.length };
  const { openCluster, untilAllAre } = await import('@grevy/cluster');
  await restoreReadModel(store, manifests, dataDirectory, partitionsOf(settings.nodeId, settings));
  const own = { ...settings, directory: join(dataDirectory, 'nats') };
  const cluster = await openCluster(own, { runtime: SYSTEM_RUNTIME, onWaiting: report });
  try {
    const restoring = partitionsOf(settings.nodeId, settings).map(async (partitionId) => {
      const log = await cluster.log(partitionId);
      const manifest = manifests[partitionId - 1];
      const isFirst = replicasOf(partitionId, settings)[0] === settings.nodeId;
      if (isFirst && manifest !== undefined) {
        await importIntoStreams(cluster, log, sourceOf(store, manifest));
        if (manifest.hasDocuments === true) {
          await cluster.ensureDocuments();
          await restoreDocuments(store.read(nameOf(manifest, DOCUMENTS_ARCHIVE)), cluster.documents);
        }
      }
      await log.close();
    });
    await Promise.all(restoring);
    const routing = manifests[0]?.routing;
    if (routing !== undefined) await restoreRoutingOfCluster(cluster.configuration, routing, report);
    // A broker that leaves earlier takes the majority away that the others still need.
    await untilAllAre('restored', settings.nodeId, cluster, SYSTEM_RUNTIME, report);
  } finally {
    await cluster.close();
  }
}

function sourceOf(store: BackupStore, manifest: Manifest): PartitionSource {
  const { brokerId, firstPosition = 1, checkpointPosition = 0 } = manifest;
  return {
    brokerId,
    firstPosition,
    lastPosition: checkpointPosition,
    checkpoint: () => store.read(nameOf(manifest, `snapshot/${DATA_FILE}`)),
    records: () => store.read(nameOf(manifest, 'log')),
  };
}
