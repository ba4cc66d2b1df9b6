/**
 * `@grevy/runtime/temporary-directory`: a directory for the files of one process. If that process is killed, the next one that
 * creates a directory with the same prefix removes it.
 */
import { type FileHandle, lstat, mkdtemp, open, readdir, rename, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

/** The file that the directory's owner keeps locked while it runs. A process ID would not work, since containers reuse them. */
const LOCK = 'owner.lock';

export interface TemporaryDirectoryOptions {
  readonly prefix: string;
  /** Default: the temporary directory of the system. */
  readonly parent?: string | undefined;
  /** Is called with each abandoned directory before it is removed. */
  readonly onAbandoned?: (path: string) => Promise<void>;
}

export interface TemporaryDirectory {
  readonly path: string;
  readonly remove: () => Promise<void>;
}

export async function createTemporaryDirectory(
  options: TemporaryDirectoryOptions,
): Promise<TemporaryDirectory> {
  const { prefix, parent = tmpdir() } = options;
  for (const name of await readdir(parent).catch(() => [])) {
    // A directory that cannot be removed must not prevent the start.
    if (name.startsWith(prefix)) await removeIfAbandoned(join(parent, name), options).catch(() => undefined);
  }
  const path = await mkdtemp(join(parent, prefix));
  const lock = await createLock(path);
  return {
    path,
    async remove() {
      await lock.close();
      await rm(path, { recursive: true, force: true });
    },
  };
}

/**
 * Creates the lock file, and gives it its final name only once it is locked. Otherwise another process could take the directory
 * for abandoned.
 */
async function createLock(directory: string): Promise<FileHandle> {
  const unnamed = join(directory, `${LOCK}.new`);
  const lock = await open(unnamed, 'w');
  try {
    if (await tryLock(lock)) await rename(unnamed, join(directory, LOCK));
  } catch {
    // If the file system does not support locks, the file is not renamed, so the directory has no lock file. That is safe,
    // because other processes never remove a directory without a lock file.
  }
  return lock;
}

/**
 * Removes a directory unless its owner still holds the lock.
 * @throws for a directory without a lock file, which may belong to a running process on a file system without locks
 */
async function removeIfAbandoned(path: string, { onAbandoned }: TemporaryDirectoryOptions): Promise<void> {
  const status = await lstat(path);
  // Directories of other users are left alone.
  if (!status.isDirectory() || status.uid !== (process.getuid?.() ?? status.uid)) return;
  const lock = await open(join(path, LOCK), 'r+');
  try {
    if (!(await tryLock(lock))) return;
  } finally {
    await lock.close();
  }
  await onAbandoned?.(path);
  await rm(path, { recursive: true, force: true });
}

async function tryLock({ fd }: FileHandle): Promise<boolean> {
  return (await import('fs-native-extensions')).tryLock(fd);
}
