/** Creates, syncs and moves directories so that the changes survive a power failure. */
import { mkdir, open, stat } from 'node:fs/promises';
import { dirname, resolve } from 'node:path';
import { messageOf } from '@grevy/protocol/message-of';
import { privateDirectoryMode } from '@grevy/runtime';
import { rename } from '@grevy/runtime/rename';
import { systemErrorCode } from './log-error.js';

/**
 * The error codes of file systems that cannot sync a directory, such as network and FUSE file systems. Their servers persist
 * directory entries themselves.
 */
const CANNOT_SYNC = new Set(['EINVAL', 'ENOTSUP', 'EOPNOTSUPP', 'ENOSYS', 'EBADF', 'EISDIR']);

/** Makes created, renamed and deleted files of a directory durable. Windows has no such call and needs none. */
export async function syncDirectory(directory: string): Promise<void> {
  if (process.platform === 'win32') return;
  const handle = await open(directory, 'r');
  try {
    await handle.sync();
  } catch (error) {
    if (!CANNOT_SYNC.has(systemErrorCode(error) ?? '')) throw error;
  } finally {
    await handle.close();
  }
}

/**
 * Creates a directory and its missing parents, and makes their entries durable. It creates each level once, because Node's
 * recursive `mkdir` loops forever on a file system that fails the creation itself with ENOENT, as /proc does.
 * @throws the system's error, with the whole path
 */
export async function createDirectory(path: string): Promise<void> {
  const missing: string[] = [];
  let existing = resolve(path);
  while (!(await exists(existing)) && dirname(existing) !== existing) {
    missing.push(existing);
    existing = dirname(existing);
  }
  for (const directory of missing.reverse()) {
    await mkdir(directory, privateDirectoryMode()).catch((error: unknown) => {
      // Another process or partition may have created the directory first.
      if (systemErrorCode(error) !== 'EEXIST') throw creationError(path, error);
    });
    await syncDirectory(dirname(directory));
  }
  if (!(await stat(path)).isDirectory()) {
    throw creationError(path, Object.assign(new Error('there is a file of that name'), { code: 'ENOTDIR' }));
  }
}

/** Moves a file or a directory. The new name is durable before the old one is gone, so a power failure cannot lose both. */
export async function moveDurably(from: string, to: string): Promise<void> {
  await createDirectory(dirname(to));
  await rename(from, to);
  await syncDirectory(dirname(to));
  await syncDirectory(dirname(from));
}

async function exists(path: string): Promise<boolean> {
  return stat(path).then(
    () => true,
    () => false,
  );
}

function creationError(path: string, cause: unknown): Error {
  const reason = messageOf(cause);
  const error = new Error(`The directory cannot be created, mkdir '${path}': ${reason}`, { cause });
  return Object.assign(error, { code: systemErrorCode(cause) });
}
