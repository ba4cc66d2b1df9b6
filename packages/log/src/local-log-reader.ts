/**
 * Reads a local log from any position on, across segments, up to a position that is known to be durable.
 * It needs nothing but the directory, so it may live in another thread than the writer.
 *
 * Invariants:
 *  1. Bytes beyond the given durable position are never returned or reported as corrupt, because they may be half written.
 *  2. Up to that position every batch must be there, whole and in the chain; anything else is a CorruptLogError.
 *  3. The caller does not let the log be trimmed above the position that it still reads.
 */
import type { DecodedBatch } from './batch-format.js';
import type { ChainPosition } from './chain-position.js';
import { CorruptLogError, LogError, whenMissing } from './log-error.js';
import type { LogBatch, LogCursor } from './partition-log.js';
import { listSegmentDirectory, segmentName, segmentPath } from './segment-directory.js';
import { openSegmentFile, type OpenSegmentFile } from './segment-file.js';
import { decodeSegmentHeader, SEGMENT_HEADER_BYTES } from './segment-header.js';
import { SegmentReader } from './segment-reader.js';

export interface LocalLogReaderOptions {
  readonly directory: string;
  readonly openFile?: OpenSegmentFile;
}

export class LocalLogReader {
  readonly #directory: string;
  readonly #openFile: OpenSegmentFile;
  #segment: SegmentReader;
  /** The position that the reader was opened at. `next` skips the batches that end before it. */
  #wanted = 0;
  /** A batch that has been read but not returned yet. */
  #held: LogBatch | undefined;

  private constructor(
    { directory, openFile = openSegmentFile }: LocalLogReaderOptions,
    segment: SegmentReader,
  ) {
    this.#directory = directory;
    this.#openFile = openFile;
    this.#segment = segment;
  }

  /**
   * Opens a reader at the batch that contains `position`, or for `'start'` at the oldest batch.
   * @throws {LogError} TRIMMED when the position is no longer kept, CORRUPT when no segment can be read
   */
  static async open(options: LocalLogReaderOptions, position: number | 'start'): Promise<LocalLogReader> {
    const segment =
      position === 'start'
        ? await openOldestSegment(options)
        : await openSegmentWith(options, `Position ${position}`, (start) => start.nextPosition <= position);
    const reader = new LocalLogReader(options, segment);
    if (position !== 'start') reader.#wanted = position;
    return reader;
  }

  /**
   * Opens a reader after the cursor's batch, which must be durable.
   * @throws {LogError} TRIMMED if the next batch has been compacted, LOST if the log has a different batch at the cursor, CORRUPT
   */
  static async openBehind(options: LocalLogReaderOptions, cursor: LogCursor): Promise<LocalLogReader> {
    const { batchNumber, position } = cursor;
    const segment = await openSegmentWith(
      options,
      `Position ${position + 1}`,
      (start) => start.nextBatchNumber <= batchNumber + 1,
    );
    const reader = new LocalLogReader(options, segment);
    try {
      while ((await reader.nextBatch(batchNumber)) !== undefined);
      if (Buffer.compare(reader.chain.hash, cursor.hash) !== 0) {
        throw new LogError(
          'LOST',
          `Batch ${batchNumber} of the log, up to position ${position}, is not the one that was read before: the log was replaced.`,
        );
      }
      return reader;
    } catch (error) {
      await reader.close();
      throw error;
    }
  }

  /** The number, position and previous hash that the next batch must have. */
  get chain(): ChainPosition {
    return this.#segment.chain;
  }

  /** The next batch with records that ends at or below `durablePosition`, or undefined when all of them have been read. */
  async next(durablePosition: number): Promise<LogBatch | undefined> {
    while (this.#held === undefined && this.chain.nextPosition <= durablePosition) {
      const batch = await this.#read();
      if (batch.recordCount > 0 && batch.lastPosition >= this.#wanted) this.#held = logBatch(batch);
    }
    if (this.#held === undefined || this.#held.lastPosition > durablePosition) return undefined;
    const batch = this.#held;
    this.#held = undefined;
    return batch;
  }

  /** Returns the next durable batch, including batches without records. Do not mix calls of this method with calls of `next`. */
  async nextBatch(durableBatchNumber: number): Promise<DecodedBatch | undefined> {
    return this.chain.nextBatchNumber > durableBatchNumber ? undefined : this.#read();
  }

  close(): Promise<void> {
    return this.#segment.close();
  }

  async #read(): Promise<DecodedBatch> {
    for (;;) {
      const read = this.#segment.take() ?? (await this.#segment.next());
      if (read.kind === 'batch') return read.batch;
      await this.#enterNextSegment(read.problem, read.offset);
    }
  }

  /**
   * Moves to the next segment. If its first batch does not directly follow the last batch that was read, this throws a
   * `CorruptLogError` with the given problem and offset.
   */
  async #enterNextSegment(problem: string, offset: number): Promise<void> {
    const current = this.#segment;
    const { segmentNumber } = current.header;
    const next = await openSegment(this.#directory, segmentNumber + 1, this.#openFile);
    const expected = current.chain;
    if (
      typeof next === 'string' ||
      next.chain.nextBatchNumber !== expected.nextBatchNumber ||
      next.chain.nextPosition !== expected.nextPosition ||
      Buffer.compare(next.chain.hash, expected.hash) !== 0
    ) {
      if (typeof next !== 'string') await next.close();
      throw new CorruptLogError(
        { segment: segmentName(segmentNumber), offset, position: expected.nextPosition },
        problem,
      );
    }
    this.#segment = next;
    await current.close();
  }
}

/** Opens the oldest existing segment. */
async function openOldestSegment({
  directory,
  openFile = openSegmentFile,
}: LocalLogReaderOptions): Promise<SegmentReader> {
  const { segments } = await listSegmentDirectory(directory);
  for (const segmentNumber of segments) {
    const segment = await openSegment(directory, segmentNumber, openFile);
    if (segment === 'unreadable') throw unreadableSegment(segmentNumber);
    if (segment !== 'absent') return segment;
  }
  throw noSegment(directory);
}

/** Opens the newest segment that begins at or before the wanted batch. */
async function openSegmentWith(
  { directory, openFile = openSegmentFile }: LocalLogReaderOptions,
  wanted: string,
  isBefore: (start: ChainPosition) => boolean,
): Promise<SegmentReader> {
  const { segments } = await listSegmentDirectory(directory);
  let oldest: number | undefined;
  for (const segmentNumber of [...segments].reverse()) {
    const segment = await openSegment(directory, segmentNumber, openFile);
    // An unreadable segment is skipped, because the writer may still be creating it. If it is corrupt instead, the reader fails
    // when it gets there.
    if (typeof segment === 'string') continue;
    if (isBefore(segment.chain)) return segment;
    oldest = segment.chain.nextPosition;
    await segment.close();
  }
  if (oldest === undefined) throw noSegment(directory);
  throw new LogError('TRIMMED', `${wanted} is no longer in the log; it begins at position ${oldest}.`);
}

/**
 * Opens a segment. Returns `'unreadable'` if its header is damaged, was never written, or is left over from an earlier use of the
 * file.
 */
export async function openSegment(
  directory: string,
  segmentNumber: number,
  openFile: OpenSegmentFile,
): Promise<SegmentReader | 'absent' | 'unreadable'> {
  const file = await openFile(segmentPath(directory, segmentNumber), 'read').catch(whenMissing(undefined));
  if (file === undefined) return 'absent';
  try {
    const bytes = Buffer.alloc(SEGMENT_HEADER_BYTES);
    const filled = await file.read(bytes, 0);
    const header = decodeSegmentHeader(bytes.subarray(0, filled));
    if (header?.segmentNumber === segmentNumber) return new SegmentReader(file, header);
  } catch (error) {
    await file.close();
    throw error;
  }
  await file.close();
  return 'unreadable';
}

function noSegment(directory: string): LogError {
  return new LogError('CORRUPT', `${directory} holds no readable log segment.`);
}

function unreadableSegment(segmentNumber: number): CorruptLogError {
  const location = { segment: segmentName(segmentNumber), offset: 0, position: 1 };
  return new CorruptLogError(location, 'the header of the segment is damaged');
}

function logBatch(batch: DecodedBatch): LogBatch {
  const { firstPosition, lastPosition, epoch, batchNumber, payload } = batch;
  return { firstPosition, lastPosition, epoch, batchNumber, payload };
}
