/** Reads the parts of a backup for a restore and for its verification. */
import { join } from 'node:path';
import { type BackupStore, initialPositions, type PositionStore } from '@grevy/broker';
import type { ObjectStorage } from '@grevy/rest';
import { DATA_FILE } from '@grevy/store';
import { fileChunks } from '@grevy/runtime/file-chunks';
import { BACKUP_SLICE_BYTES } from '../limits.js';
import { readObject, requireAllObjects } from './backup-objects.js';
import { DOCUMENTS_ARCHIVE, restoreDocuments } from './documents-archive.js';
import type { PartitionSource } from './import-partition.js';
import { type Manifest, manifestOf, readManifests } from './manifest.js';
import type { RestoreMeter } from './restore-meter.js';

/**
 * Returns one manifest for each partition of the backup.
 * @throws if the backup is not completed, or does not fit the settings
 */
export async function wholeBackup(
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
    if (found?.state === 'COMPLETED') {
      requireAllObjects(found);
      return found;
    }
    const reason = found?.isUnreadable === true ? ` due to ${found.failureReason}` : '';
    throw new Error(
      `Backup ${backupId} is incomplete: partition ${index + 1} is ${found?.state ?? 'missing'}${reason}.`,
    );
  });
}

/**
 * Describes a partition's backup as the source of an import.
 * @param directory the directory into which `verifyPartition` has downloaded the checkpoint
 */
export function sourceOf(meter: RestoreMeter, manifest: Manifest, directory: string): PartitionSource {
  const { brokerId, firstPosition = 1, checkpointPosition = 0 } = manifest;
  return {
    brokerId,
    firstPosition,
    lastPosition: checkpointPosition,
    checkpoint: () => meter.counted(fileChunks(join(directory, DATA_FILE), BACKUP_SLICE_BYTES)),
    records: () => readObject(meter, manifest, 'log'),
  };
}

/** Makes the restored partition remember its exporters. A restored copy runs none, so it would only list them as missing. */
export async function restoreExporters(
  { exporters = [], firstPosition }: Manifest,
  positions: PositionStore,
  isCopy = false,
): Promise<void> {
  const known = initialPositions(exporters, firstPosition);
  if (!isCopy && known.size > 0) await positions.save(known);
}

/**
 * Copies the documents of a backup into the storage. A backup without checksums may contain a damaged document. That is reported
 * to `onDamage`, and the other documents are still restored.
 */
export async function copyDocuments(
  store: Pick<BackupStore, 'read'>,
  manifest: Manifest,
  storage: Pick<ObjectStorage, 'create'>,
  onDamage: (text: string) => void,
): Promise<void> {
  if (manifest.hasDocuments !== true) return;
  for (const id of await restoreDocuments(readObject(store, manifest, DOCUMENTS_ARCHIVE), storage))
    onDamage(`The document '${id}' in backup ${manifest.backupId} is damaged.`);
}
