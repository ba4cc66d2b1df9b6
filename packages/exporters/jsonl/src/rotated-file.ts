/**
 * A file of records that is rotated by size, to `<path>.1`, `<path>.2`, … from oldest to newest. Any number of instances may
 * share a path, because each changes the files only while it holds the lock.
 *
 * Invariant: lines are appended only after a complete line. A partial line from a crash or a failed write is cut off. Its record
 * was not acknowledged, so it is exported again.
 */
import { mkdir, open, readdir, rename, rm, type FileHandle } from 'node:fs/promises';
import { basename, dirname, resolve } from 'node:path';
import { repairUnfinishedLine, truncatable } from '@grevy/exporter-api';
import { withLockedFile } from './file-lock.js';
import { MAX_ROTATION_DIGITS } from './limits.js';

export interface RotatedFileOptions {
  readonly path: string;
  readonly maxFileBytes: number;
  /** The number of rotated files to keep, where 0 keeps all. */
  readonly maxFiles: number;
}

/** The JSON of every record begins with this. */
const RECORD_START = '{"position":';

const ROTATION_NUMBER = new RegExp(`^[1-9]\\d{0,${MAX_ROTATION_DIGITS - 1}}$`);

export class RotatedFile {
  private constructor(private readonly options: RotatedFileOptions) {}

  static async open(options: RotatedFileOptions): Promise<RotatedFile> {
    await createDirectory(resolve(dirname(options.path)));
    await withLockedFile(options.path, async (file) => {
      // Only a regular file is accepted. A pipe or a terminal cannot be synced or repaired, and on standard output the server's
      // log would be mixed with the records.
      if (!(await file.stat()).isFile()) throw new Error(`${options.path} is not a regular file.`);
      await repairUnfinishedLine(truncatable(file, options.path), RECORD_START);
    });
    return new RotatedFile(options);
  }

  /** Appends whole lines, each with its line feed. They are durable after the next `sync`. */
  async append(lines: Uint8Array): Promise<void> {
    let isWritten = false;
    while (!isWritten) {
      isWritten = await withLockedFile(this.options.path, (file) => this.#appendOrRotate(file, lines));
    }
  }

  /** Makes the appended lines durable. Lines in a file that has since been rotated were synced by the writer that rotated it. */
  async sync(): Promise<void> {
    const { path } = this.options;
    const file = await open(path, 'a');
    await file.datasync().finally(() => file.close());
    // The directory is synced too, because another writer may have created the file.
    await syncDirectory(dirname(path));
  }

  /** Appends the lines and returns true. If the file is full, it rotates the file instead and returns false. */
  async #appendOrRotate(file: FileHandle, lines: Uint8Array): Promise<boolean> {
    const repairable = truncatable(file, this.options.path);
    const size = await repairUnfinishedLine(repairable, RECORD_START);
    if (size > 0 && size + lines.length > this.options.maxFileBytes) {
      await this.#rotate(file);
      return false;
    }
    try {
      await file.appendFile(lines);
      return true;
    } catch (error) {
      // Undo the partial write. All these lines will be written again, and readers must not see a partial line meanwhile.
      await repairable.truncate(size).catch(() => undefined);
      throw error;
    }
  }

  /** Rotates the file. The rename is the last step, because the next writer can lock a new file right after it. */
  async #rotate(file: FileHandle): Promise<void> {
    const { path, maxFiles } = this.options;
    await file.sync();
    const numbers = await numbersBeside(path);
    const own = await newestRotations(path, numbers, maxFiles === 0 ? 1 : Infinity);
    let next = (own[0] ?? 0) + 1;
    while (numbers.includes(next)) next += 1;
    const surplus = maxFiles === 0 ? [] : own.slice(maxFiles - 1);
    for (const number of surplus) await rm(`${path}.${number}`, { force: true });
    await rename(path, `${path}.${next}`);
    await syncDirectory(dirname(path));
  }
}

/** Returns the numeric suffixes of all files named `<path>.<n>`, highest first. */
async function numbersBeside(path: string): Promise<readonly number[]> {
  const prefix = `${basename(path)}.`;
  return (await readdir(dirname(path)))
    .filter((name) => name.startsWith(prefix) && /^[1-9]\d*$/.test(name.slice(prefix.length)))
    .map((name) => Number(name.slice(prefix.length)))
    .sort((a, b) => b - a);
}

/**
 * Returns the suffix numbers of the newest `count` rotated files. A numbered file that contains no records is skipped, because it
 * does not belong to the exporter and must never be deleted.
 */
async function newestRotations(
  path: string,
  numbers: readonly number[],
  count: number,
): Promise<readonly number[]> {
  const own: number[] = [];
  for (const number of numbers) {
    if (own.length === count) break;
    if (ROTATION_NUMBER.test(String(number)) && (await holdsRecords(`${path}.${number}`))) own.push(number);
  }
  return own;
}

async function holdsRecords(path: string): Promise<boolean> {
  try {
    const file = await open(path, 'r');
    const start = Buffer.alloc(RECORD_START.length);
    await file.read(start, 0, start.length, 0).finally(() => file.close());
    return start.toString() === RECORD_START;
  } catch {
    return false;
  }
}

async function createDirectory(directory: string): Promise<void> {
  const first = await mkdir(directory, { recursive: true });
  for (let created = directory; first !== undefined && created.startsWith(first); created = dirname(created))
    await syncDirectory(dirname(created));
}

/** Makes the new names durable. Windows has no such call and needs none. */
async function syncDirectory(directory: string): Promise<void> {
  if (process.platform === 'win32') return;
  const handle = await open(directory, 'r');
  await handle.sync().finally(() => handle.close());
}
