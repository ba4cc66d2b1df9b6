/** Writes and reads the objects of a partition's backup with their checksums. */
import { createHash, type Hash } from 'node:crypto';
import type { BackupStore } from '@grevy/broker';
import { READ_MODEL_FILE } from '@grevy/read-model';
import { DOCUMENTS_ARCHIVE } from './documents-archive.js';
import { type Manifest, nameOf } from './manifest.js';

/**
 * Writes an object of a backup.
 * @returns the manifest with the object's checksum added
 */
export async function writeObject(
  store: BackupStore,
  manifest: Manifest,
  object: string,
  bytes: AsyncIterable<Uint8Array>,
): Promise<Manifest> {
  const hash = createHash('sha256');
  await store.write(nameOf(manifest, object), hashed(bytes, hash));
  return { ...manifest, checksums: { ...manifest.checksums, [object]: hash.digest('hex') } };
}

/**
 * Reads an object of a backup, and verifies its checksum.
 * @throws after the last byte if the object has changed since it was written
 */
export async function* readObject(
  store: Pick<BackupStore, 'read'>,
  manifest: Manifest,
  object: string,
): AsyncGenerator<Uint8Array> {
  const hash = createHash('sha256');
  const name = nameOf(manifest, object);
  yield* hashed(store.read(name), hash);
  if (manifest.checksums !== undefined && manifest.checksums[object] !== hash.digest('hex'))
    throw new Error(`The object ${name} of the backup is damaged: its checksum differs.`);
}

/**
 * Checks that the manifest lists every object for which it has a checksum.
 * @throws if a restore would leave out an object that was written
 */
export function requireAllObjects(manifest: Manifest): void {
  const { snapshotFiles, readModel, hasDocuments, checksums = {} } = manifest;
  const restored = [
    'log',
    ...snapshotFiles.map((file) => `snapshot/${file}`),
    ...(readModel === 'this-partition' || readModel === 'all-partitions' ? [READ_MODEL_FILE] : []),
    ...(hasDocuments === true ? [DOCUMENTS_ARCHIVE] : []),
  ];
  const omitted = Object.keys(checksums).find((object) => !restored.includes(object));
  if (omitted !== undefined)
    throw new Error(`The manifest is damaged: it omits ${nameOf(manifest, omitted)}.`);
}

async function* hashed(bytes: AsyncIterable<Uint8Array>, hash: Hash): AsyncGenerator<Uint8Array> {
  for await (const piece of bytes) {
    hash.update(piece);
    yield piece;
  }
}
