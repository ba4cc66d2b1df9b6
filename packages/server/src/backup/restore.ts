/** Restores a backup into an empty data directory, or into the data directories of a new cluster (spec 15 §13.4). */
import { existsSync } from 'node:fs';
import { readdir, rm } from 'node:fs/promises';
import { join } from 'node:path';
import {
  type BackupStore,
  ConfigurationFile,
  DataDirectory,
  DEFAULT_CLUSTER_ID,
  positionStoreIn,
} from '@grevy/broker';
import { SegmentLog } from '@grevy/log';
import { rename } from '@grevy/runtime/rename';
import { isCopy } from '@grevy/scaling';
import { sharesLogs } from '../configuration/cluster-options.js';
import { documentsDirectory, FileStorage } from '../documents/file-storage.js';
import { readModelDirectory, spaceCheck } from '../read-model/start-read-model.js';
import { secretFileOf } from '../session-secret/secret-file.js';
import { copyDocuments, restoreExporters, sourceOf, wholeBackup } from './backup-contents.js';
import { appendSkip, importRecords } from './import-partition.js';
import { openBackupStore } from './open-backup-store.js';
import type { Manifest } from './manifest.js';
import { planSkip } from './plan-skip.js';
import { confirmRestore, InterruptedRestore, restoreCluster, SCRATCH } from './restore-cluster.js';
import { newRestore, restoreConfigurationOfBroker } from './restore-configuration.js';
import { objectBytes, RestoreMeter } from './restore-meter.js';
import type { RestoreOptions } from './restore-options.js';
import { PROGRESS_FILE, progressOf, readProgress, writeProgress } from './restore-progress.js';
import { moveReadModelAside, restoreReadModel } from './restore-read-model.js';
import { verifyPartition } from './verify-partition.js';

/** The files and directories that each attempt of a restore writes from scratch. */
const RESTORED_FILES = ['partitions', 'read-model', 'cluster-configuration.json', SCRATCH];

/**
 * Restores a backup into a data directory that has no partitions, except from an earlier attempt. The brokers of a cluster have
 * to restore at the same time.
 * @returns false if the backup had been restored into this directory before, which is then left as it is
 * @throws Error which says what is missing
 */
export async function restoreBackup(options: RestoreOptions): Promise<boolean> {
  const { backupId, dataDirectory, cluster } = options;
  const progress = await readProgress(dataDirectory);
  const hasPartitions = (await readdir(join(dataDirectory, 'partitions')).catch(() => [])).length > 0;
  const hasData = hasPartitions || (sharesLogs(cluster) && existsSync(join(dataDirectory, 'nats')));
  if (hasData && progress?.backupId === backupId && progress.phase !== 'copying') {
    if (options.isCopy === true && progress.isCopy !== true) {
      throw new Error(
        `Backup ${backupId} was restored in ${dataDirectory} as a replacement, so a server there acts as production. Restore a copy into an empty data directory.`,
      );
    }
    if (options.isCopy !== true) await refuseCopy(options);
    if (progress.phase === 'copied' && !hasPartitions && sharesLogs(cluster))
      await confirmRestore(options, cluster, progress);
    return false;
  }
  await restoreAll(options);
  return true;
}

/** Throws if the directory holds an installation that was restored as a copy and has not been released for production since. */
async function refuseCopy({ backupId, dataDirectory }: RestoreOptions): Promise<void> {
  const stored =
    (await ConfigurationFile.stored(dataDirectory)) ??
    (await ConfigurationFile.stored(join(dataDirectory, 'nats')));
  if (!isCopy(stored)) return;
  throw new Error(
    `${dataDirectory} has a restored copy of backup ${backupId}, which takes no backups and runs no connectors or exporters. ` +
      'Restore into an empty data directory, or start the copy and run "grevy copy release".',
  );
}

/**
 * Throws if the directory holds other data.
 * @returns whether it holds the remains of an interrupted restore
 */
async function refuseOtherData({ dataDirectory, backupId }: RestoreOptions): Promise<boolean> {
  const progress = await readProgress(dataDirectory);
  if (progress?.phase === 'copying') {
    if (progress.backupId === backupId) return true;
    throw new Error(
      `The data directory ${dataDirectory} contains a part of backup ${progress.backupId}: restore into an empty one.`,
    );
  }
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
  return false;
}

async function restoreAll(options: RestoreOptions): Promise<void> {
  const { backupId, backups, dataDirectory, partitionCount, report } = options;
  const store = openBackupStore(backups);
  const manifests = await wholeBackup(store, backupId, partitionCount);
  await refuseOtherData(options);
  const routing = manifests[0]?.routing;
  if (routing !== undefined) {
    report(
      `The backup has ${manifests.length} partitions. Messages stay on the ${routing.messagePartitionCount} of its first start.`,
    );
  }
  const existing: readonly string[] = await readdir(dataDirectory).catch(() => []);
  const directory = await DataDirectory.open(dataDirectory, routing?.messagePartitionCount ?? partitionCount);
  await fillDirectory(directory, existing, options, store, manifests).finally(() => directory.close());
}

/**
 * Restores the backup into the locked data directory.
 * @param existing the files that the directory had before this attempt
 */
async function fillDirectory(
  directory: DataDirectory,
  existing: readonly string[],
  options: RestoreOptions,
  store: BackupStore,
  manifests: readonly Manifest[],
): Promise<void> {
  const { dataDirectory, cluster, report } = options;
  const remove = async (names: readonly string[]) => {
    for (const name of names) await rm(join(dataDirectory, name), { recursive: true, force: true });
  };
  // Another process may have finished a restore before this one got the lock.
  const isResumed = await refuseOtherData(options);
  // The new restore ID invalidates all sessions, but it is no secret. The session secret is therefore deleted too, so that the
  // secret of the former data cannot be used to forge a session.
  await rm(secretFileOf(dataDirectory), { force: true });
  const aside = isResumed ? undefined : await moveReadModelAside(dataDirectory);
  const progress = progressOf(options, manifests.length);
  try {
    await writeProgress(dataDirectory, { ...progress, phase: 'copying' });
    await remove(RESTORED_FILES);
    if (sharesLogs(cluster)) await restoreCluster(options, cluster, store, manifests);
    else await restoreBroker(directory, options, store, manifests);
  } catch (error) {
    if (isResumed || error instanceof InterruptedRestore) throw error;
    // Files that were there before, such as the replicated logs of an earlier cluster, are not ours to remove.
    await remove([
      ...RESTORED_FILES,
      ...['nats', 'documents', 'format.json'].filter((each) => !existing.includes(each)),
      PROGRESS_FILE,
    ]);
    if (aside !== undefined) await rename(aside, readModelDirectory(dataDirectory));
    throw error;
  }
  await writeProgress(dataDirectory, { ...progress, phase: 'done' });
  if (aside !== undefined) report(`The read model that was in the data directory is now in ${aside}.`);
}

async function restoreBroker(
  directory: DataDirectory,
  options: RestoreOptions,
  store: BackupStore,
  manifests: readonly Manifest[],
): Promise<void> {
  const { dataDirectory, clusterId = DEFAULT_CLUSTER_ID, report } = options;
  const bytes = await objectBytes(store, manifests);
  await spaceCheck(dataDirectory)(
    bytes.state + bytes.log + bytes.history + bytes.documents,
    `backup ${options.backupId}`,
  );
  const meter = RestoreMeter.ofLocalRestore(store, bytes, options.onProgress);
  const carried = { routing: manifests[0]?.routing, restore: newRestore(options.isCopy) };
  await restoreConfigurationOfBroker(dataDirectory, clusterId, manifests.length, carried);
  await restoreReadModel(meter, manifests, dataDirectory, undefined);
  for (const manifest of manifests) {
    const { partitionId, brokerId, firstPosition = 1 } = manifest;
    const directories = await directory.partition(partitionId);
    const end = await verifyPartition(meter, manifest, directories.state);
    const log = await SegmentLog.open({ directory: directories.log, partitionId, firstPosition });
    try {
      await importRecords(log, sourceOf(meter, manifest, directories.state), log.end);
      await appendSkip(log, brokerId, await planSkip(end, options));
    } finally {
      await log.close();
    }
    await restoreExporters(manifest, positionStoreIn(directories.root), options.isCopy);
    await copyDocuments(meter, manifest, new FileStorage(documentsDirectory(dataDirectory)), report);
  }
}
