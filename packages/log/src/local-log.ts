/** A log in segment files together with its only writer, for tests that write or read one without a partition. */
import { LocalLogReader } from './local-log-reader.js';
import { LogError } from './log-error.js';
import type { AppendRequest, LogBatch, LogWriter } from './partition-log.js';
import { SegmentLog, type SegmentLogOptions } from './segment-log.js';

export class LocalLog {
  readonly #options: SegmentLogOptions;
  readonly #log: SegmentLog;
  readonly #writer: LogWriter;
  #isClosed = false;

  private constructor(options: SegmentLogOptions, log: SegmentLog, writer: LogWriter) {
    this.#options = options;
    this.#log = log;
    this.#writer = writer;
  }

  /**
   * Opens the log, recovering from a crash if there was one.
   * @throws {LogError} CORRUPT, NEWER_FORMAT, DISK_FULL, IO_FAILED
   */
  static async open(options: SegmentLogOptions): Promise<LocalLog> {
    const log = await SegmentLog.open(options);
    try {
      const leadership = await log.lead(log.end);
      if (leadership.kind === 'leading') return new LocalLog(options, log, leadership.writer);
      throw new LogError('FENCED', 'The log has another writer.');
    } catch (error) {
      await log.close();
      throw error;
    }
  }

  get partitionId(): number {
    return this.#log.partitionId;
  }

  get epoch(): number {
    return this.#writer.epoch;
  }

  get firstPosition(): number {
    return this.#log.firstPosition;
  }

  get lastPosition(): number {
    return this.#log.end.position;
  }

  /** The number of segment files. */
  get segmentCount(): number {
    return this.#log.segmentCount;
  }

  append(request: AppendRequest): Promise<void> {
    return this.#writer.append(request).then(refuseFenced);
  }

  async *read(fromPosition: number): AsyncGenerator<LogBatch> {
    if (this.#isClosed) throw new LogError('CLOSED', 'The log is closed.');
    const durablePosition = this.lastPosition;
    const reader = await LocalLogReader.open(this.#options, fromPosition);
    try {
      for (;;) {
        const batch = await reader.next(durablePosition);
        if (batch === undefined) return;
        yield batch;
      }
    } finally {
      await reader.close();
    }
  }

  trimBefore(position: number): Promise<void> {
    return this.#log.compactBefore(position);
  }

  close(): Promise<void> {
    this.#isClosed = true;
    return this.#log.close();
  }
}

/** Throws if the append was fenced, which can happen to a log with a single writer only by mistake. */
function refuseFenced(outcome: 'durable' | 'fenced'): void {
  if (outcome === 'fenced') throw new LogError('FENCED', 'Another writer has taken over the log.');
}
