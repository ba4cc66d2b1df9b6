/** Reads the frames of SQLite's write-ahead log (https://www.sqlite.org/fileformat.html#the_write_ahead_log). */
import { closeSync, openSync, readSync } from 'node:fs';

const LOG_HEADER_BYTES = 32;
const FRAME_HEADER_BYTES = 24;
const PAGE_NUMBER_BYTES = 4;

/** The result of `PRAGMA wal_checkpoint`: the committed frames, and how many of them the database file has. */
export interface FrameCounts {
  readonly log: number;
  readonly checkpointed: number;
}

export interface Frame {
  readonly page: number;
  readonly content: () => Buffer;
}

/**
 * Yields the frames of SQLite's write-ahead log that are not in the database file yet, newest first. The caller must keep SQLite
 * from resetting the log meanwhile.
 * This function opens and closes the log file, which releases the process's locks on that file. That is safe, because SQLite
 * holds none there.
 */
export function* pendingFrames(file: string, pageBytes: number, counts: FrameCounts): Generator<Frame> {
  const descriptor = openSync(`${file}-wal`, 'r');
  const read = (offset: number, length: number): Buffer => {
    const bytes = Buffer.allocUnsafe(length);
    if (readSync(descriptor, bytes, 0, length, offset) < length) throw new Error(`${file}-wal is truncated.`);
    return bytes;
  };
  try {
    for (let index = counts.log - 1; index >= counts.checkpointed; index--) {
      const offset = LOG_HEADER_BYTES + index * (FRAME_HEADER_BYTES + pageBytes);
      const page = read(offset, PAGE_NUMBER_BYTES).readUInt32BE();
      yield { page, content: () => read(offset + FRAME_HEADER_BYTES, pageBytes) };
    }
  } finally {
    closeSync(descriptor);
  }
}
