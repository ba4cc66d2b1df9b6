/** Maps the files of a `nats-server` to its replicas. Paths are relative to the server's directory. */
import { readdir, readFile } from 'node:fs/promises';
import { basename, dirname, join } from 'node:path';
import { systemErrorCode } from '@grevy/log';

/** The Raft group in which JetStream stores which streams exist. It counts as a replica without a stream. */
export const META_GROUP = '_meta_';
const STREAMS = join('jetstream', 'GREVY', 'streams');
const GROUPS = join('jetstream', 'SYS', '_js_');

export interface ReplicaFiles {
  /** The name of the stream, or `META_GROUP`. */
  readonly name: string;
  /** The directories of the replica's Raft log and snapshot. A stream with a single replica has none. */
  readonly groups: readonly string[];
}

export async function listReplicas(directory: string): Promise<readonly ReplicaFiles[]> {
  const groupsOf = new Map((await streamNames(directory)).map((name): [string, string[]] => [name, []]));
  for (const group of await namesIn(directory, GROUPS)) {
    const path = join(GROUPS, group);
    const name =
      group === META_GROUP ? group : /"stream":"([^"/]+)"/.exec(await metadataOf(directory, path))?.[1];
    if (name !== undefined) groupsOf.set(name, [...(groupsOf.get(name) ?? []), path]);
  }
  // The server renames a directory to begin with a dot before deleting it, so such directories are skipped.
  return [...groupsOf].filter(([name]) => !name.startsWith('.')).map(([name, groups]) => ({ name, groups }));
}

export function streamNames(directory: string): Promise<readonly string[]> {
  return namesIn(directory, STREAMS);
}

export function blockIndexOf(block: string): number {
  return Number.parseInt(basename(block), 10);
}

/** The directory of the stream or Raft group to which a block or a snapshot belongs. */
export function ownerOf(file: string): string {
  return dirname(dirname(file));
}

export function streamDirectory(name: string): string {
  return join(STREAMS, name);
}

export function directoriesOf({ name, groups }: ReplicaFiles): readonly string[] {
  return [...groups, streamDirectory(name)];
}

/**
 * Lists the files of a replica, except for files that the server verifies and rebuilds by itself, such as the index of the
 * blocks.
 */
export async function filesOf(directory: string, replica: ReplicaFiles): Promise<readonly string[]> {
  const folders = directoriesOf(replica).flatMap((path) => [
    path,
    join(path, 'msgs'),
    join(path, 'snapshots'),
  ]);
  const isNeeded = (name: string) =>
    /^(\d+\.blk|snap\.\d+\.\d+|meta\.(inf|sum)|(peers|tav)\.idx)$/.test(name);
  const filesIn = async (folder: string) =>
    (await namesIn(directory, folder)).filter(isNeeded).map((name) => join(folder, name));
  return (await Promise.all(folders.map(filesIn))).flat();
}

export async function isOnlyReplica(directory: string, { name, groups }: ReplicaFiles): Promise<boolean> {
  return groups.length === 0 && /"num_replicas":1\b/.test(await metadataOf(directory, streamDirectory(name)));
}

export async function namesIn(...path: readonly string[]): Promise<readonly string[]> {
  return (await readdir(join(...path)).catch(ignoreMissing)) ?? [];
}

export function ignoreMissing(error: unknown): undefined {
  if (!['ENOENT', 'ENOTDIR'].includes(systemErrorCode(error) ?? '')) throw error;
}

function metadataOf(directory: string, path: string): Promise<string> {
  return readFile(join(directory, path, 'meta.inf'), 'utf8').catch(() => '');
}
