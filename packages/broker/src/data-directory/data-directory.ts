/**
 * The directory with everything a broker keeps:
 *
 *     format.json                 version of this layout, number of partitions at the first start
 *     cluster-configuration.json  brokers, replicas and routing, once they are stored
 *     lock                        held while a process uses the directory
 *     partitions/<id>/log/        segments of the log
 *     partitions/<id>/state/      checkpoints of the state
 *
 * Invariants:
 *  1. At most one process has the directory open. The lock is a file lock of the operating system, so even a crash
 *     releases it. The process id in the file only serves the error message.
 *  2. A setting never changes the number of partitions, because keys and correlation keys are routed by it. Only the stored
 *     configuration adds partitions.
 */
import { constants, open, readdir, readFile, type FileHandle } from 'node:fs/promises';
import { join } from 'node:path';
import { createDirectory, whenMissing } from '@grevy/log';
import { tryParseJson } from '@grevy/protocol/try-parse-json';
import { writeFileAtomically } from './atomic-file.js';
import { ConfigurationFile } from './configuration-file.js';
import { DataDirectoryError } from './data-directory-error.js';

const FIRST_FORMAT = 1;
/**
 * The format version of a directory to which partitions were added. A release that knows only version 1 would overlook those
 * partitions.
 */
const FORMAT_WITH_ADDED_PARTITIONS = 2;
/**
 * The format version of a directory whose data has moved into a cluster. A single broker that ran on it would diverge from that
 * cluster.
 */
const CONVERTED_FORMAT = 3;
const NEWEST_FORMAT = CONVERTED_FORMAT;

export interface PartitionDirectories {
  readonly root: string;
  readonly log: string;
  readonly state: string;
}

export function partitionRoot(dataDirectory: string, partitionId: number): string {
  return join(dataDirectory, 'partitions', String(partitionId));
}

export class DataDirectory {
  readonly #lock: FileHandle;
  #upgrading: Promise<void> | undefined;

  private constructor(
    readonly path: string,
    lock: FileHandle,
    private format: Format,
  ) {
    this.#lock = lock;
  }

  /**
   * Creates the directory if needed, takes the lock and checks the format.
   * @param partitionCount the configured number; it is ignored once the cluster configuration has been changed
   * @throws {DataDirectoryError} LOCKED when another process uses the directory, NEWER_FORMAT, CORRUPT when its format file is
   * unreadable, OTHER_PARTITION_COUNT when it was created with another number of partitions (spec 15 §1), OF_ZEEBE
   * @throws the system's error when the directory cannot be created
   */
  static async open(path: string, partitionCount: number): Promise<DataDirectory> {
    await createDirectory(path);
    await refuseZeebe(path);
    const lock = await takeLock(path);
    try {
      return new DataDirectory(path, lock, await checkFormat(path, partitionCount));
    } catch (error) {
      await lock.close();
      throw error;
    }
  }

  rootOf(partitionId: number): string {
    return partitionRoot(this.path, partitionId);
  }

  /** The ids of the partitions that have a directory. */
  partitionIds(): Promise<readonly number[]> {
    return partitionIdsIn(this.path);
  }

  get hasAddedPartitions(): boolean {
    return this.format.version >= FORMAT_WITH_ADDED_PARTITIONS;
  }

  /** Raises the format version, so that releases that cannot add partitions refuse the directory. */
  async notePartitionsAdded(): Promise<void> {
    if (this.hasAddedPartitions) return;
    this.#upgrading ??= writeFormat(this.path, { ...this.format, version: FORMAT_WITH_ADDED_PARTITIONS });
    await this.#upgrading.catch((error: unknown) => {
      this.#upgrading = undefined;
      throw error;
    });
  }

  /** Whether the directory belonged to a single broker whose logs have moved into the streams of a cluster (ADR 163). */
  get isConverted(): boolean {
    return this.format.version >= CONVERTED_FORMAT;
  }

  /** Records that the directory's data has moved into a cluster, so that a single broker refuses to open it. */
  async noteConverted(): Promise<void> {
    const format = { ...this.format, version: CONVERTED_FORMAT };
    await writeFormat(this.path, format);
    this.format = format;
  }

  /** Returns the directories of a partition, and creates them if necessary. */
  async partition(partitionId: number): Promise<PartitionDirectories> {
    const root = this.rootOf(partitionId);
    const directories = { root, log: join(root, 'log'), state: join(root, 'state') };
    await createDirectory(directories.log);
    await createDirectory(directories.state);
    return directories;
  }

  /** Releases the lock. */
  close(): Promise<void> {
    return this.#lock.close();
  }
}

/**
 * Throws if the directory belongs to Zeebe, which keeps its partitions below `raft-partition` in its own formats (spec 15 §6).
 */
async function refuseZeebe(path: string): Promise<void> {
  if (!(await readdir(path)).includes('raft-partition')) return;
  throw new DataDirectoryError(
    'OF_ZEEBE',
    `The data directory ${path} was written by Zeebe, and Grevy cannot open it. Start with an empty data directory, ` +
      "and move the running instances with 'grevy import', or let them end in Zeebe.",
  );
}

async function takeLock(path: string): Promise<FileHandle> {
  // The native library is loaded lazily, because other threads import this file too but never take the lock.
  const { tryLock } = await import('fs-native-extensions');
  // The file is opened with explicit flags, because no standard mode fits. With `a+`, Windows could not truncate it later. `w+`
  // would erase the process id of the lock's current holder.
  const handle = await open(join(path, 'lock'), constants.O_RDWR | constants.O_CREAT);
  try {
    if (!tryLock(handle.fd)) {
      const owner = (await readFile(join(path, 'lock'), 'utf8').catch(() => '')).trim();
      const holder = owner === '' ? 'another process' : `process ${owner}`;
      throw new DataDirectoryError(
        'LOCKED',
        `The data directory ${path} is in use by ${holder}. Stop it, or start with another data directory.`,
      );
    }
    await handle.truncate(0);
    await handle.write(`${process.pid}\n`);
    return handle;
  } catch (error) {
    await handle.close();
    throw error;
  }
}

async function checkFormat(path: string, partitionCount: number): Promise<Format> {
  const file = join(path, 'format.json');
  const text = await readFile(file, 'utf8').catch(whenMissing(undefined));
  const format: Format | undefined = text === undefined ? { version: FIRST_FORMAT } : formatOf(text);
  if (format === undefined) {
    throw new DataDirectoryError(
      'CORRUPT',
      `${file} does not say which format the data has: restore it from a backup.`,
    );
  }
  if (format.version > NEWEST_FORMAT) {
    throw new DataDirectoryError(
      'NEWER_FORMAT',
      `The data directory ${path} has format ${format.version}, this version reads up to ${NEWEST_FORMAT}. ` +
        'Start the version that wrote it, or a newer one.',
    );
  }
  const stored = await ConfigurationFile.stored(path);
  const isChanged = stored !== undefined && stored.version > 1;
  const existing = isChanged
    ? stored.routing.messagePartitionCount
    : (format.partitionCount ?? positiveInteger((await partitionIdsIn(path)).length) ?? partitionCount);
  if (!isChanged && existing !== partitionCount) {
    throw new DataDirectoryError(
      'OTHER_PARTITION_COUNT',
      `The data directory ${path} was created with ${existing} partition(s), not with ${partitionCount}, and a setting ` +
        `cannot change their number. Start with ${existing} and add partitions with 'grevy cluster scale', or start with ` +
        'another data directory.',
    );
  }
  const checked = { version: format.version, partitionCount: existing };
  if (format.partitionCount === undefined) await writeFormat(path, checked);
  return checked;
}

function writeFormat(path: string, { version, partitionCount }: Format): Promise<void> {
  const content = JSON.stringify({ version, partitionsCount: partitionCount });
  return writeFileAtomically(join(path, 'format.json'), `${content}\n`);
}

interface Format {
  readonly version: number;
  /** The number of partitions at the first start; undefined if the file does not record it. */
  readonly partitionCount?: number | undefined;
}

function formatOf(text: string): Format | undefined {
  const content = tryParseJson(text);
  if (typeof content !== 'object' || content === null) return undefined;
  const version = 'version' in content ? positiveInteger(content.version) : undefined;
  if (version === undefined) return undefined;
  if (!('partitionsCount' in content)) return { version };
  const partitionCount = positiveInteger(content.partitionsCount);
  return partitionCount === undefined ? undefined : { version, partitionCount };
}

function positiveInteger(value: unknown): number | undefined {
  return typeof value === 'number' && Number.isSafeInteger(value) && value > 0 ? value : undefined;
}

/** The ids of the partitions that have a directory. */
export async function partitionIdsIn(path: string): Promise<readonly number[]> {
  const names = await readdir(join(path, 'partitions')).catch(whenMissing([]));
  return names.filter((name) => /^[1-9]\d*$/.test(name)).map(Number);
}
