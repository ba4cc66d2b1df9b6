// A log in segment files together with its only writer, for tests that write or read one without a partition.
// It is JavaScript because child processes import it.
import { LocalLogReader, LogError, SegmentLog } from '@grevy/log';

export class LocalLog {
  #options;
  #log;
  #writer;
  #isClosed = false;

  constructor(options, log, writer) {
    this.#options = options;
    this.#log = log;
    this.#writer = writer;
  }

  /**
   * Opens the log, recovering from a crash if there was one.
   * @throws {LogError} CORRUPT, NEWER_FORMAT, DISK_FULL, IO_FAILED
   */
  static async open(options) {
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

  get partitionId() {
    return this.#log.partitionId;
  }

  get epoch() {
    return this.#writer.epoch;
  }

  get firstPosition() {
    return this.#log.firstPosition;
  }

  get lastPosition() {
    return this.#log.end.position;
  }

  append(request) {
    return this.#writer.append(request).then(refuseFenced);
  }

  async *read(fromPosition) {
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

  trimBefore(position) {
    return this.#log.compactBefore(position);
  }

  close() {
    this.#isClosed = true;
    return this.#log.close();
  }
}

/** Throws if the append was fenced, which can happen to a log with a single writer only by mistake. */
function refuseFenced(outcome) {
  if (outcome === 'fenced') throw new LogError('FENCED', 'Another writer has taken over the log.');
}
