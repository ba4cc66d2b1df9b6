/**
 * Rejects a data file that would crash the process when LMDB reads it.
 *
 * LMDB trusts its memory-mapped file, so a truncated or overwritten file causes a bus error. Only a rewrite shrinks the file, so
 * its last known size is recorded next to it and checked as a lower bound.
 */

import {
  closeSync,
  openSync,
  readFileSync,
  readSync,
  renameSync,
  rmSync,
  statSync,
  writeFileSync,
} from 'node:fs';
import { join } from 'node:path';
import { CheckpointCorruptionError } from './checkpoint-error.js';
import { DATA_FILE } from './environment.js';

const SIZE_FILE = 'data.size';

/** The magic number near the start of each of the file's two meta pages. */
const LMDB_MAGIC = Buffer.from([0xde, 0xc0, 0xef, 0xbe]);
/** The magic number lies within this many bytes from the start of a meta page. */
const MAGIC_WITHIN_BYTES = 64;
const PAGE_SIZE_AFTER_MAGIC = 24;
const PAGE_SIZES = [512, 1024, 2048, 4096, 8192, 16384, 32768, 65536];
const SMALLEST_SYSTEM_PAGE_BYTES = 4096;

/**
 * Checks that LMDB can open the data file without crashing.
 * @throws CheckpointCorruptionError when the data file is missing, shorter than it was, or not an LMDB file.
 */
export function requireReadableDataFile(directory: string): void {
  const file = join(directory, DATA_FILE);
  const actual = statSync(file, { throwIfNoEntry: false })?.size ?? 0;
  const recorded = recordedSize(directory);
  if (recorded !== undefined && actual < recorded) {
    throw new CheckpointCorruptionError(directory, `${DATA_FILE} has ${actual} bytes and had ${recorded}`);
  }
  if (actual > 0 && !hasMetaPages(file)) {
    throw new CheckpointCorruptionError(directory, `the first pages of ${DATA_FILE} are not those of LMDB`);
  }
}

function hasMetaPages(file: string): boolean {
  const descriptor = openSync(file, 'r');
  try {
    const first = readPart(descriptor, 0);
    const magicAt = first.indexOf(LMDB_MAGIC);
    if (magicAt < 0 || magicAt + PAGE_SIZE_AFTER_MAGIC + 4 > first.length) return false;
    const pageSize = first.readUInt32LE(magicAt + PAGE_SIZE_AFTER_MAGIC);
    return PAGE_SIZES.includes(pageSize) && readPart(descriptor, pageSize).indexOf(LMDB_MAGIC) === magicAt;
  } finally {
    closeSync(descriptor);
  }
}

function readPart(descriptor: number, position: number): Buffer {
  const part = Buffer.alloc(MAGIC_WITHIN_BYTES);
  readSync(descriptor, part, 0, part.length, position);
  return part;
}

/** Records the size of the synced data file. If the disk is full, the older size is kept, which is still a valid lower bound. */
export function recordDataSize(directory: string): void {
  const file = join(directory, SIZE_FILE);
  try {
    const { size } = statSync(join(directory, DATA_FILE));
    if (size === recordedSize(directory)) return;
    writeFileSync(`${file}.new`, `${size}\n`);
    renameSync(`${file}.new`, file);
  } catch {
    // The error is ignored, because the checkpoint is committed and must not be reported as failed.
  }
}

/** Deletes the recorded size, before the data file is replaced by a smaller one. */
export function forgetDataSize(directory: string): void {
  rmSync(join(directory, SIZE_FILE), { force: true });
}

/**
 * Returns the recorded size of the data file, or undefined if the size file is unreadable. That is not an error, because the size
 * serves only to detect the rare case of a truncated data file.
 */
function recordedSize(directory: string): number | undefined {
  try {
    const size = Number(readFileSync(join(directory, SIZE_FILE), 'utf8'));
    // The data file grows by whole pages. A recorded size that is not a multiple of the page size is therefore ignored: it shows
    // damage to the size file, not to the checkpoint.
    return size > 0 && size % SMALLEST_SYSTEM_PAGE_BYTES === 0 ? size : undefined;
  } catch {
    return undefined;
  }
}
