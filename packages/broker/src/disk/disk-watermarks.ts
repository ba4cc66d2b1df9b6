/** How much free space the disk must have, and whether it has enough (spec 15 §6). */
import { existsSync, statfsSync } from 'node:fs';
import { statfs } from 'node:fs/promises';
import { dirname, resolve } from 'node:path';
import { blockSize, totalBytesByDf, type FileSystemStatus } from './block-size.js';

export interface DiskWatermarks {
  readonly checkIntervalMs: number;
  /** Below this many free bytes, commands are refused and processing pauses. */
  readonly processingBytes: number;
  /** Below this many free bytes, the log should stop growing. */
  readonly replicationBytes: number;
}

/**
 * Converts a deprecated watermark, which is a used share of the disk, into free bytes.
 * @param directory if it does not exist, the disk of its nearest existing parent is used
 */
export function watermarksOfUsage(directory: string, usedShare: number): number {
  let existing = resolve(directory);
  while (!existsSync(existing)) existing = dirname(existing);
  const status = statfsSync(existing);
  return Math.floor((1 - usedShare) * status.blocks * blockSizeAt(existing, status));
}

export type DiskLevel = 'enough' | 'below-processing' | 'below-replication';

export function diskLevel(freeBytes: number, watermarks: DiskWatermarks): DiskLevel {
  if (freeBytes < watermarks.replicationBytes) return 'below-replication';
  return freeBytes < watermarks.processingBytes ? 'below-processing' : 'enough';
}

export interface DiskSpace {
  readonly freeBytes: number;
  /** See `DiskWatermarks.processingBytes`. */
  readonly reservedBytes: number;
}

/** Returns the highest watermark that the free space has not fallen below, or 0 if the free space is below both watermarks. */
export async function nextWatermark(
  directory: string,
  { processingBytes, replicationBytes }: DiskWatermarks,
): Promise<number> {
  const freeBytes = await freeBytesOf(directory);
  return Math.max(0, ...[processingBytes, replicationBytes].filter((bytes) => bytes <= freeBytes));
}

/** Bytes that a user without privileges can still write. */
export async function freeBytesOf(directory: string): Promise<number> {
  const status = await statfs(directory);
  return status.bavail * blockSizeAt(directory, status);
}

/** Caches the block size of each directory, because the size never changes and the free space is read every second. */
const blockSizes = new Map<string, number>();

function blockSizeAt(directory: string, status: FileSystemStatus): number {
  const size = blockSizes.get(directory) ?? blockSize(status, () => totalBytesByDf(directory));
  blockSizes.set(directory, size);
  return size;
}
