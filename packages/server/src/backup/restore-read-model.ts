/** Puts the read models of a backup into a data directory. A backup may have none. */
import { createWriteStream, existsSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { Readable } from 'node:stream';
import { pipeline } from 'node:stream/promises';
import type { BackupStore } from '@grevy/broker';
import { createDirectory, syncDirectory } from '@grevy/log';
import { READ_MODEL_FILE, reduceToPartition } from '@grevy/read-model';
import { SYSTEM_RUNTIME } from '@grevy/runtime';
import { rename } from '@grevy/runtime/rename';
import { readModelDirectory, spaceCheck } from '../read-model/start-read-model.js';
import { readObject } from './backup-objects.js';
import type { Manifest } from './manifest.js';

/**
 * Moves an existing read model aside, because it would show events from after the backup.
 * @returns its new path, or undefined if there was none
 */
export async function moveReadModelAside(dataDirectory: string): Promise<string | undefined> {
  const directory = readModelDirectory(dataDirectory);
  if (!existsSync(directory)) return undefined;
  const time = new Date(SYSTEM_RUNTIME.now()).toISOString().replaceAll(/[:.]/g, '-');
  const aside = `${directory}-before-restore-${time}`;
  await rename(directory, aside);
  return aside;
}

/** The manifest with the one read model of a single broker; undefined if each partition has its own. */
export function historyOfAllPartitions(manifests: readonly Manifest[]): Manifest | undefined {
  return manifests.find(({ readModel }) => readModel === 'all-partitions');
}

/**
 * Copies the read models of a backup into the data directory.
 * @param replicas the partitions of this broker in a cluster; undefined for a single broker
 */
export async function restoreReadModel(
  store: Pick<BackupStore, 'read'>,
  manifests: readonly Manifest[],
  dataDirectory: string,
  replicas: readonly number[] | undefined,
): Promise<void> {
  const whole = historyOfAllPartitions(manifests);
  if (whole !== undefined && replicas === undefined) {
    await download(store, whole, readModelDirectory(dataDirectory));
    return;
  }
  for (const manifest of manifests) {
    const { partitionId } = manifest;
    const source = whole ?? manifest;
    if (source.readModel === undefined || replicas?.includes(partitionId) === false) continue;
    const file = await download(store, source, readModelDirectory(dataDirectory, partitionId));
    if (source === whole && manifests.length > 1) {
      await reduceToPartition(file, partitionId, spaceCheck(dataDirectory));
      await syncDirectory(dirname(file));
    }
  }
}

function download(store: Pick<BackupStore, 'read'>, manifest: Manifest, directory: string): Promise<string> {
  return writeReadModel(readObject(store, manifest, READ_MODEL_FILE), directory);
}

/**
 * Writes a read model's file, and gives it its final name only when it is complete.
 * @returns the path of the file
 */
export async function writeReadModel(bytes: AsyncIterable<Uint8Array>, directory: string): Promise<string> {
  await createDirectory(directory);
  const file = join(directory, READ_MODEL_FILE);
  const arriving = `${file}.arriving`;
  await pipeline(Readable.from(bytes), createWriteStream(arriving, { flush: true }));
  await rename(arriving, file);
  await syncDirectory(directory);
  return file;
}
