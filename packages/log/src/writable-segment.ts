/** Creates or opens the segment file that a log appends to. */
import { randomBytes } from 'node:crypto';
import { CHAIN_START } from './batch-format.js';
import type { ChainPosition } from './chain-position.js';
import { syncDirectory } from './directories.js';
import { MAX_READ_BYTES } from './limits.js';
import type { RecoveredLog } from './log-recovery.js';
import { listSegmentDirectory, segmentPath } from './segment-directory.js';
import type { OpenSegmentFile, SegmentFile } from './segment-file.js';
import { encodeSegmentHeader, SEGMENT_HEADER_BYTES } from './segment-header.js';

interface NewLog {
  readonly directory: string;
  readonly partitionId: number;
  readonly firstPosition?: number;
}

/** Creates the first segment of a log. */
export async function createLog(
  { directory, partitionId, firstPosition = 1 }: NewLog,
  segmentBytes: number,
  openFile: OpenSegmentFile,
): Promise<RecoveredLog> {
  const salt = randomBytes(4).readUInt32BE(0);
  const chain: ChainPosition = {
    partitionId,
    nextBatchNumber: 1,
    nextPosition: firstPosition,
    hash: CHAIN_START,
    epoch: 0,
  };
  const exists = (await listSegmentDirectory(directory)).segments.includes(1);
  const file = await openFile(segmentPath(directory, 1), exists ? 'write' : 'create');
  try {
    await beginSegment(file, directory, segmentBytes, 1, salt, chain);
  } finally {
    await file.close();
  }
  return {
    segments: [{ segmentNumber: 1, firstPosition }],
    salt,
    chain,
    offset: SEGMENT_HEADER_BYTES,
    lastGroupOffset: SEGMENT_HEADER_BYTES,
    unused: [],
  };
}

/** Makes the file, its name and the header of a new segment durable. */
export async function beginSegment(
  file: SegmentFile,
  directory: string,
  segmentBytes: number,
  segmentNumber: number,
  salt: number,
  start: ChainPosition,
): Promise<void> {
  if ((await file.size()) !== segmentBytes) await file.truncate(segmentBytes);
  await file.write([encodeSegmentHeader({ segmentNumber, salt, start })], 0);
  await file.sync();
  await syncDirectory(directory);
}

/**
 * Opens the last segment for writing. The batches of its last write may not have reached the disk before a crash, so they are
 * written and synced again.
 */
export async function openLastSegment(
  directory: string,
  { segments, lastGroupOffset, offset }: RecoveredLog,
  openFile: OpenSegmentFile,
): Promise<SegmentFile> {
  const { segmentNumber } = segments.at(-1) ?? segments[0];
  const file = await openFile(segmentPath(directory, segmentNumber), 'write');
  try {
    const buffer = Buffer.alloc(Math.min(MAX_READ_BYTES, offset - lastGroupOffset));
    for (let at = lastGroupOffset; at < offset; at += buffer.length) {
      const part = buffer.subarray(0, offset - at);
      await file.read(part, at);
      await file.write([part], at);
    }
    if (lastGroupOffset < offset) await file.sync();
    return file;
  } catch (error) {
    await file.close();
    throw error;
  }
}
