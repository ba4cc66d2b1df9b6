/**
 * Writes and reads a manifest of the files that a `nats-server` has left at a clean shutdown. The checksums inside the files
 * cannot show that a whole file is missing. Nor can they tell a truncated file from one whose last write was interrupted by a
 * crash.
 */
import { createHash } from 'node:crypto';
import { existsSync } from 'node:fs';
import { readFile, rm, stat, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { syncDirectory } from '@grevy/log';
import { filesOf, listReplicas, type ReplicaFiles } from './replica-files.js';

const MANIFEST = 'shutdown-manifest';

export interface ListedReplica extends ReplicaFiles {
  /**
   * The replica's files by path, with the size of each message block file and the hash of every other file. Undefined if there is
   * no shutdown manifest.
   */
  readonly manifest?: Readonly<Record<string, number | string>>;
}

export async function writeManifest(directory: string): Promise<void> {
  const replicas: ListedReplica[] = [];
  for (const replica of await listReplicas(directory)) {
    const manifest: Record<string, number | string> = {};
    for (const file of await filesOf(directory, replica))
      manifest[file] = await fingerprintOf(join(directory, file));
    replicas.push({ ...replica, manifest });
  }
  const text = JSON.stringify(replicas);
  await writeFile(join(directory, MANIFEST), `${await checksumOf(directory, text)}\n${text}`);
}

/** Reads the manifest. Returns undefined after a crash, and if the manifest is damaged or outdated. */
export async function readManifest(directory: string): Promise<readonly ListedReplica[] | undefined> {
  const [checksum, text = ''] = (await readFile(join(directory, MANIFEST), 'utf8').catch(() => '')).split(
    '\n',
  );
  return checksum === (await checksumOf(directory, text)) ? (JSON.parse(text) as ListedReplica[]) : undefined;
}

/** Deletes the manifest durably. This must be called before the server changes a file. */
export async function removeManifest(directory: string): Promise<void> {
  if (!existsSync(join(directory, MANIFEST))) return;
  await rm(join(directory, MANIFEST));
  await syncDirectory(directory);
}

/** The files that are missing, shorter or changed since the shutdown. */
export async function changedFiles(
  directory: string,
  { manifest = {} }: ListedReplica,
): Promise<readonly string[]> {
  const changed: string[] = [];
  for (const [file, listed] of Object.entries(manifest)) {
    const found = await fingerprintOf(join(directory, file)).catch(() => 0);
    if (typeof listed === 'number' ? Number(found) < listed : found !== listed) changed.push(file);
  }
  return changed;
}

async function fingerprintOf(path: string): Promise<number | string> {
  return path.endsWith('.blk') ? (await stat(path)).size : sha256(await readFile(path));
}

/**
 * Computes the manifest's checksum, which also covers the time of the `nats-server`'s last start. The manifest thus becomes
 * invalid when the server starts again, even if it was not removed before that start.
 */
async function checksumOf(directory: string, text: string): Promise<string> {
  const pidFile = await stat(join(directory, 'server.pid')).catch(() => undefined);
  return sha256(`${pidFile?.mtimeMs} ${text}`);
}

function sha256(content: string | Buffer): string {
  return createHash('sha256').update(content).digest('hex');
}
