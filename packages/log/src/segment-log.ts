/**
 * The log of one partition, stored in local segment files.
 *
 * It uses group commit: while one sync runs, later batches wait, and are then written together and share the next sync. So the
 * busier the log, the more batches one sync covers.
 *
 * Invariants:
 *   1. One write (a group) is in flight at a time, and the next write begins only after the previous sync.
 *   2. A failed sync is never simply repeated, because the kernel may have dropped the bytes and would then report success.
 *      On a full disk the whole group may be written again (full-disk-retry.ts); otherwise the log stops.
 *   3. Opening rewrites and syncs the last group, since a process that died after a failed sync leaves bytes that can be
 *      read but are not on the disk. Everything that a follower reads is therefore durable.
 */
import { invariant, type Runtime } from '@grevy/protocol';
import { type Pace, SYSTEM_RUNTIME } from '@grevy/runtime';
import { createDirectory } from './directories.js';
import { BATCH_HEADER_BYTES, chainHash, encodeBatchHeader } from './batch-format.js';
import { cursorAt, followedBatch, type ChainPosition } from './chain-position.js';
import { DurableNote, readDurableNote } from './durable-note.js';
import { FullDiskRetry } from './full-disk-retry.js';
import type { PendingAppend } from './group-commit-writer.js';
import { MAX_BATCH_PAYLOAD_BYTES, MIN_SEGMENT_BYTES, SEGMENT_BYTES } from './limits.js';
import { LocalLeadership, lostBefore } from './local-leadership.js';
import { LocalLogReader } from './local-log-reader.js';
import { CorruptLogError, ioError, LogError } from './log-error.js';
import { LogProgress } from './log-progress.js';
import { recoverLog, refuseLostTail, type RecoveredLog, type SegmentStart } from './log-recovery.js';
import type { FollowedBatch, Leadership, LogCursor, PartitionLog } from './partition-log.js';
import { listSegmentDirectory, segmentName, segmentPath } from './segment-directory.js';
import { openSegmentFile, type OpenSegmentFile, type SegmentFile } from './segment-file.js';
import { SEGMENT_HEADER_BYTES } from './segment-header.js';
import { SpareSegments } from './spare-segments.js';
import { verifySegments } from './verify-segments.js';
import { beginSegment, createLog, openLastSegment } from './writable-segment.js';

/** The settings that users can configure. */
export interface SegmentLogSettings {
  /** Size of one file; disk space is reserved and freed in these steps. */
  readonly segmentBytes?: number;
}

export interface SegmentLogOptions extends SegmentLogSettings {
  /** The log's directory. It is created if it does not exist. */
  readonly directory: string;
  readonly partitionId: number;
  /** A position that is known to have been durable, such as that of a checkpoint: a log that ends before it is damaged. */
  readonly durablePosition?: number;
  /** The first position of a new log; 1 by default. The log of a backup begins later. */
  readonly firstPosition?: number;
  readonly openFile?: OpenSegmentFile;
  /** Receives the durations of writes and syncs, for metrics. */
  readonly observer?: LogObserver;
  readonly runtime?: Runtime;
}

export interface LogObserver {
  written(durationMs: number): void;
  synced(durationMs: number): void;
}

export class SegmentLog implements PartitionLog {
  readonly partitionId: number;
  /** Lets appends wait for free space instead of failing; off until it is enabled. */
  readonly fullDiskRetry: FullDiskRetry;
  readonly #directory: string;
  readonly #segmentBytes: number;
  readonly #openFile: OpenSegmentFile;
  readonly #runtime: Runtime;
  readonly #spares: SpareSegments;
  readonly #observer: LogObserver | undefined;
  readonly #salt: number;
  readonly #segments: [SegmentStart, ...SegmentStart[]];
  readonly #note: DurableNote;
  readonly #progress = new LogProgress();
  readonly #leadership: LocalLeadership;
  #file: SegmentFile;
  #offset: number;
  /** The end of the last durable batch. */
  #chain: ChainPosition;
  #isWriting = false;
  #trimming: Promise<void> = Promise.resolve();
  /** The number of the last sealed segment. Nothing more is appended to sealed segments, and their files are not recycled. */
  #sealedSegment = 0;
  #startingSegment: Promise<void> | undefined;
  #closing: Promise<void> | undefined;

  private constructor(
    options: SegmentLogOptions,
    recovered: RecoveredLog,
    file: SegmentFile,
    spares: SpareSegments,
    note: DurableNote,
  ) {
    this.partitionId = options.partitionId;
    this.#directory = options.directory;
    this.#segmentBytes = options.segmentBytes ?? SEGMENT_BYTES;
    this.#openFile = options.openFile ?? openSegmentFile;
    this.#runtime = options.runtime ?? SYSTEM_RUNTIME;
    this.fullDiskRetry = new FullDiskRetry(this.#runtime);
    this.#spares = spares;
    this.#observer = options.observer;
    this.#salt = recovered.salt;
    this.#segments = [...recovered.segments];
    this.#note = note;
    this.#file = file;
    this.#offset = recovered.offset;
    this.#chain = recovered.chain;
    this.#leadership = new LocalLeadership({
      end: () => this.end,
      maxPayloadBytes: Math.min(
        MAX_BATCH_PAYLOAD_BYTES,
        this.#segmentBytes - SEGMENT_HEADER_BYTES - BATCH_HEADER_BYTES,
      ),
      runtime: this.#runtime,
      commit: (group, epoch) => this.#commit(group, epoch),
    });
  }

  /**
   * Opens the log, recovering from a crash if there was one.
   * @throws {LogError} CORRUPT, NEWER_FORMAT, DISK_FULL, IO_FAILED
   */
  static async open(options: SegmentLogOptions): Promise<SegmentLog> {
    const { directory, partitionId, segmentBytes = SEGMENT_BYTES, openFile = openSegmentFile } = options;
    if (segmentBytes < MIN_SEGMENT_BYTES) {
      throw new RangeError(`A log segment has at least ${MIN_SEGMENT_BYTES} bytes, not ${segmentBytes}.`);
    }
    try {
      await createDirectory(directory);
      const recovered = await recoverLog(directory, partitionId, openFile);
      const noted = await readDurableNote(directory, openFile);
      const isOwnNote = recovered === undefined || noted?.salt === recovered.salt;
      refuseLostTail(
        recovered,
        Math.max(options.durablePosition ?? 0, isOwnNote ? (noted?.position ?? 0) : 0),
      );
      const { spares: spareNumbers } = await listSegmentDirectory(directory);
      const spares = new SpareSegments(directory, segmentBytes, openFile, spareNumbers);
      for (const segmentNumber of recovered?.unused ?? []) await spares.recycle(segmentNumber);

      const state = recovered ?? (await createLog(options, segmentBytes, openFile));
      const note = await DurableNote.open(directory, state.salt, openFile, options.runtime);
      const file = await openLastSegment(directory, state, openFile).catch(async (error: unknown) => {
        await note.close();
        throw error;
      });
      note.durableUpTo(state.chain.nextPosition - 1);
      return new SegmentLog(options, state, file, spares, note);
    } catch (error) {
      throw ioError('opening the log', error);
    }
  }

  /** The position of the oldest kept record, or the next position if the log has no records. */
  get firstPosition(): number {
    return this.#segments[0].firstPosition;
  }

  /** The end of the last durable batch. */
  get end(): LogCursor {
    return cursorAt(this.#chain);
  }

  /** The number of segment files. */
  get segmentCount(): number {
    return this.#segments.length;
  }

  async *follow(from: LogCursor, signal: AbortSignal): AsyncGenerator<FollowedBatch> {
    this.#refuseClosed();
    if (from.batchNumber > this.end.batchNumber) throw lostBefore(from, this.end);
    let reader: LocalLogReader | undefined;
    let position = from.position + 1;
    try {
      reader = await LocalLogReader.openBehind(this.#readerOptions, from);
      while (!signal.aborted) {
        this.#refuseClosed();
        const batch = await reader.nextBatch(this.end.batchNumber);
        if (batch === undefined) {
          await this.#progress.next(signal);
        } else {
          position = batch.lastPosition + 1;
          yield followedBatch(batch, batch.batchNumber);
        }
      }
    } catch (error) {
      // Compaction reuses old segment files. A reader whose position has been compacted therefore sees other bytes, which look
      // like corruption. Report that as a compacted position instead.
      const isGone = error instanceof LogError && error.code === 'CORRUPT' && position < this.firstPosition;
      throw isGone ? trimmed(position, this.firstPosition) : error;
    } finally {
      await reader?.close();
    }
  }

  async find(position: number | 'start'): Promise<LogCursor> {
    this.#refuseClosed();
    const reader = await LocalLogReader.open(this.#readerOptions, position);
    try {
      for (;;) {
        const before = cursorAt(reader.chain);
        if (position === 'start' || before.position >= position) return before;
        const batch = await reader.nextBatch(this.end.batchNumber);
        if (batch === undefined || batch.lastPosition >= position) return before;
      }
    } finally {
      await reader.close();
    }
  }

  /**
   * Verifies all batches that are durable now. If the newest segment is damaged, it is sealed, so that a later compaction can
   * remove it.
   * @throws {LogError} CORRUPT
   */
  async verify(pace: Pace): Promise<void> {
    const { batchNumber } = this.end;
    for (;;) {
      const [oldest] = this.#segments;
      try {
        return await verifySegments(this.#readerOptions, batchNumber, pace);
      } catch (error) {
        if (!(error instanceof CorruptLogError)) throw error;
        await this.#trimming;
        // The verification restarts if the log was compacted meanwhile, because a recycled segment may have been overwritten
        // while it was being read.
        if (this.#segments[0] !== oldest) continue;
        if (error.location.segment === segmentName(this.#newestSegment))
          this.#sealedSegment = this.#newestSegment;
        throw error;
      }
    }
  }

  async lead(at: LogCursor): Promise<Leadership> {
    this.#refuseClosed();
    return this.#leadership.lead(at);
  }

  /**
   * Seals the existing segments, so that the next batch starts a new segment in a clean file. Once the log is compacted up to
   * that segment, no file contains an earlier batch.
   */
  seal(): Promise<void> {
    return this.#trim(async () => {
      await this.#spares.discard();
      // Wait for a segment that is being created, so that it is sealed too. It may reuse a recycled file that still contains old
      // batches.
      await this.#startingSegment;
      this.#sealedSegment = this.#newestSegment;
    });
  }

  get hasSealedSegments(): boolean {
    return this.#segments[0].segmentNumber <= this.#sealedSegment;
  }

  compactBefore(position: number): Promise<void> {
    return this.#trim(async () => {
      for (;;) {
        const [oldest, next] = this.#segments;
        if (next === undefined || next.firstPosition > position) return;
        await this.#spares.recycle(oldest.segmentNumber, !this.hasSealedSegments);
        this.#segments.shift();
      }
    });
  }

  #trim(trim: () => Promise<void>): Promise<void> {
    const compacted = this.#trimming.then(trim).catch((error: unknown) => {
      throw ioError('trimming the log', error);
    });
    // A failed compaction leaves the segments consistent, and the next compaction tries again.
    this.#trimming = compacted.catch(() => undefined);
    return compacted;
  }

  close(): Promise<void> {
    this.#closing ??= this.#close();
    return this.#closing;
  }

  async #close(): Promise<void> {
    this.#progress.advance();
    this.fullDiskRetry.disable();
    await this.#leadership.close();
    await this.#trimming;
    await this.#spares.settle();
    await this.#file.close();
    await this.#note.close();
  }

  get #newestSegment(): number {
    return (this.#segments.at(-1) ?? this.#segments[0]).segmentNumber;
  }

  get #readerOptions() {
    return { directory: this.#directory, openFile: this.#openFile };
  }

  #refuseClosed(): void {
    if (this.#closing !== undefined) throw new LogError('CLOSED', 'The log is closed.');
  }

  /** Commits as many pending batches as fit into the segment, with one write and one sync, and returns their number. */
  async #commit(pending: readonly PendingAppend[], epoch: number): Promise<number> {
    const first = pending[0];
    if (first === undefined) return 0;
    invariant(epoch >= this.#chain.epoch, 'The writer of an earlier epoch must not write');
    if (this.#newestSegment === this.#sealedSegment || !this.#fits(first, 0))
      await (this.#startingSegment = this.fullDiskRetry.run(() => this.#startSegment()));

    const parts: Uint8Array[] = [];
    let chain = this.#chain;
    let byteLength = 0;
    let count = 0;
    for (const append of pending) {
      if (!this.#fits(append, byteLength)) break;
      const { recordCount, payload } = append;
      const header = encodeBatchHeader(
        {
          partitionId: this.partitionId,
          epoch,
          batchNumber: chain.nextBatchNumber,
          firstPosition: chain.nextPosition,
          recordCount,
          unsyncedBatches: count,
          previousHash: chain.hash,
        },
        payload,
        this.#salt,
      );
      chain = {
        partitionId: this.partitionId,
        nextBatchNumber: chain.nextBatchNumber + 1,
        nextPosition: chain.nextPosition + recordCount,
        hash: chainHash(header, payload),
        epoch,
      };
      parts.push(header, payload);
      byteLength += header.length + payload.length;
      count += 1;
    }
    invariant(!this.#isWriting, 'Only one group may be written at a time');
    this.#isWriting = true;
    try {
      await this.fullDiskRetry.run(() => this.#writeDurably(parts));
    } finally {
      this.#isWriting = false;
    }
    this.#chain = chain;
    this.#offset += byteLength;
    this.#note.durableUpTo(chain.nextPosition - 1);
    this.#progress.advance();
    if (this.#offset > this.#segmentBytes / 2) this.#spares.prepare();
    return count;
  }

  async #writeDurably(parts: readonly Uint8Array[]): Promise<void> {
    const startedAt = this.#runtime.monotonicMs();
    await this.#file.write(parts, this.#offset);
    const writtenAt = this.#runtime.monotonicMs();
    await this.#file.sync();
    this.#observer?.written(writtenAt - startedAt);
    this.#observer?.synced(this.#runtime.monotonicMs() - writtenAt);
  }

  #fits(append: PendingAppend, groupBytes: number): boolean {
    const end = this.#offset + groupBytes + BATCH_HEADER_BYTES + append.payload.length;
    return end <= this.#segmentBytes;
  }

  /** Starts the next segment. It is safe to call this again after a failure. */
  async #startSegment(): Promise<void> {
    const segmentNumber = this.#newestSegment + 1;
    const { segments } = await listSegmentDirectory(this.#directory);
    const exists = segments.includes(segmentNumber) || (await this.#spares.take(segmentNumber));
    const file = await this.#openFile(
      segmentPath(this.#directory, segmentNumber),
      exists ? 'write' : 'create',
    );
    try {
      await beginSegment(file, this.#directory, this.#segmentBytes, segmentNumber, this.#salt, this.#chain);
    } catch (error) {
      await file.close().catch(() => undefined);
      throw error;
    }
    await this.#file.close();
    this.#file = file;
    this.#offset = SEGMENT_HEADER_BYTES;
    this.#segments.push({ segmentNumber, firstPosition: this.#chain.nextPosition });
  }
}

function trimmed(position: number, firstPosition: number): LogError {
  return new LogError(
    'TRIMMED',
    `Position ${position} is no longer in the log; it begins at position ${firstPosition}.`,
  );
}
