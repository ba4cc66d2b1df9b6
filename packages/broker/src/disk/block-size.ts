/**
 * Determines the size of the blocks in which the system counts free space.
 *
 * The correct size is `frsize`, which Node.js reports from version 26 on. `bsize` is the preferred transfer size. It is the same
 * on most file systems, but up to 256 times as large where a container mounts a directory of its host (VirtioFS, gRPC FUSE).
 */
import { execFileSync } from 'node:child_process';

export interface FileSystemStatus {
  readonly bsize: number;
  readonly frsize?: number;
  readonly blocks: number;
}

/** Up to this size, `bsize` has been equal to `frsize` on every file system that we have seen. */
const USUAL_BLOCK_BYTES = 4096;

const DF_TIMEOUT_MS = 2000;

/**
 * Returns the size in bytes of the blocks in which a file system counts its space.
 * @param readTotalBytes returns the size of the file system from another source, or undefined if that fails
 */
export function blockSize(
  { bsize, frsize, blocks }: FileSystemStatus,
  readTotalBytes: () => number | undefined,
): number {
  if (frsize !== undefined && frsize > 0) return frsize;
  if (bsize <= USUAL_BLOCK_BYTES || blocks === 0) return bsize;
  const totalBytes = readTotalBytes();
  if (totalBytes === undefined) return bsize;
  // The result is rounded to a power of two, because the file system's size may have changed slightly between the two readings.
  return Math.min(bsize, 2 ** Math.round(Math.log2(totalBytes / blocks)));
}

/** Returns the size of the file system that contains a directory, as reported by `df`. */
export function totalBytesByDf(directory: string): number | undefined {
  try {
    const table = execFileSync('df', ['-Pk', directory], {
      encoding: 'utf8',
      timeout: DF_TIMEOUT_MS,
      stdio: ['ignore', 'pipe', 'ignore'],
    });
    return totalBytesOfTable(table);
  } catch {
    return undefined;
  }
}

/** Parses the output of `df`. The size is the first number after the name of the file system, which may contain spaces. */
export function totalBytesOfTable(table: string): number | undefined {
  const kibibytes = Number(/\s(\d+)\s+\d+\s+-?\d+\s+\d+%\s/.exec(table)?.[1]);
  return kibibytes > 0 ? kibibytes * 1024 : undefined;
}
