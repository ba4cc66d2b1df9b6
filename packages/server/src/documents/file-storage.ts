/** Documents in a directory: one file for each object, synced before it gets its name. */
import { randomBytes } from 'node:crypto';
import { existsSync, readFileSync, renameSync, rmSync, statSync } from 'node:fs';
import { link, readdir, readFile, rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { createDirectory, syncDirectory, systemErrorCode, whenMissing } from '@grevy/log';
import { OBJECT_NAME, type ObjectFolder, type ObjectStorage, StorageError } from '@grevy/rest';
import { SYSTEM_RUNTIME } from '@grevy/runtime';

/** The folder for files that are still being written. Their names begin with a timestamp. */
const UNFINISHED = 'unfinished';

export function documentsDirectory(dataDirectory: string): string {
  return join(dataDirectory, 'documents');
}

/** A broker's data directory, with the check that an upload leaves enough free disk space for the log. */
export interface LogDisk extends Pick<ObjectStorage, 'checkSpace'> {
  readonly directory: string;
}

export class FileStorage implements ObjectStorage {
  #creating: Promise<void> = Promise.resolve();

  /**
   * Creates the storage.
   * @param logDisk the broker's data directory and its check for free space. The check applies only if that directory is on the
   * same file system as `directory`.
   */
  constructor(
    private readonly directory: string,
    private readonly logDisk?: LogDisk,
  ) {}

  async create(folder: ObjectFolder, name: string, bytes: Uint8Array): Promise<boolean> {
    const unique = `${SYSTEM_RUNTIME.now()}-${randomBytes(8).toString('hex')}`;
    const unfinished = join(this.directory, UNFINISHED, unique);
    try {
      await this.#createFolders([UNFINISHED, folder]);
      const { logDisk } = this;
      if (logDisk && statSync(logDisk.directory).dev === statSync(this.directory).dev) logDisk.checkSpace?.();
      await writeFile(unfinished, bytes, { mode: 0o600, flush: true });
      const isCreated = await publish(unfinished, join(this.directory, folder, name));
      await syncDirectory(join(this.directory, folder));
      return isCreated;
    } catch (error) {
      if (!['ENOSPC', 'EDQUOT'].includes(systemErrorCode(error) ?? '')) throw error;
      throw new StorageError('full', 'The disk of the document store is full.', { cause: error });
    } finally {
      await rm(unfinished, { force: true });
    }
  }

  read(folder: ObjectFolder, name: string): Promise<Uint8Array | undefined> {
    return readFile(join(this.directory, folder, name)).catch(whenMissing(undefined));
  }

  async remove(folder: ObjectFolder, name: string, expected?: Uint8Array): Promise<void> {
    const path = join(this.directory, folder, name);
    try {
      // The calls are synchronous, so that no other request replaces the file between the comparison and the removal.
      if (expected !== undefined && !readFileSync(path).equals(expected)) return;
      rmSync(path);
    } catch (error) {
      if (systemErrorCode(error) !== 'ENOENT') throw error;
      return;
    }
    // Only removals in the folder `entries` are synced to disk. If a power failure brings back a file in another folder, the
    // periodic cleanup removes it again.
    if (folder === 'entries') await syncDirectory(join(this.directory, folder));
  }

  async list(folder: ObjectFolder | typeof UNFINISHED): Promise<readonly string[]> {
    const names = await readdir(join(this.directory, folder)).catch(whenMissing(undefined));
    return (names ?? []).filter((name) => OBJECT_NAME.test(name));
  }

  async removeUnfinished(beforeMs: number): Promise<void> {
    for (const name of await this.list(UNFINISHED)) {
      if (Number.parseInt(name, 10) < beforeMs)
        await rm(join(this.directory, UNFINISHED, name), { force: true });
    }
  }

  /** Creates the folders. Calls are serialized, because a folder that a concurrent upload has just created is not durable yet. */
  #createFolders(folders: readonly string[]): Promise<void> {
    const create = async (): Promise<void> => {
      for (const path of folders.map((folder) => join(this.directory, folder))) {
        if (!existsSync(path)) await createDirectory(path);
      }
    };
    this.#creating = this.#creating.then(create, create);
    return this.#creating;
  }
}

/**
 * Gives a file its final name with a hard link, which never replaces a file, even one from another machine.
 * @returns false if the path is taken
 */
async function publish(unfinished: string, path: string): Promise<boolean> {
  try {
    await link(unfinished, path);
    return true;
  } catch (error) {
    if (existsSync(path)) return false;
    // Some mounted file systems have no hard links, so fall back to renaming the file.
    if (!['EPERM', 'ENOTSUP', 'ENOSYS'].includes(systemErrorCode(error) ?? '')) throw error;
    renameSync(unfinished, path);
    return true;
  }
}
