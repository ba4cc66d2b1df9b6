/**
 * Hands the right to write a log on the local disk to a new leader.
 * Invariant: no write runs while the new leader's cursor is compared with the end of the log, and the next write after that is
 * this leader's initial entry.
 */
import { GroupCommitWriter, type GroupCommitOptions, type PendingAppend } from './group-commit-writer.js';
import { ioError, LogError } from './log-error.js';
import type { Leadership, LogCursor } from './partition-log.js';

export interface LocalLeadershipOptions extends Omit<GroupCommitOptions, 'epoch' | 'nextPosition'> {
  /** The cursor after the last durable batch. */
  readonly end: () => LogCursor;
}

export class LocalLeadership {
  readonly #options: LocalLeadershipOptions;
  #writer: GroupCommitWriter | undefined;
  /** The error that has stopped the log permanently. */
  #failure: Error | undefined;
  #leading: Promise<unknown> = Promise.resolve();

  constructor(options: LocalLeadershipOptions) {
    this.#options = options;
  }

  /**
   * Tries to become the log's writer, which succeeds only if the log ends at the cursor `at`. Concurrent calls run one after the
   * other.
   * @throws {LogError} LOST, DISK_FULL, IO_FAILED
   */
  lead(at: LogCursor): Promise<Leadership> {
    const leading = this.#leading.then(() => this.#lead(at));
    this.#leading = leading.catch(() => undefined);
    return leading;
  }

  async close(): Promise<void> {
    await this.#leading;
    await this.#writer?.close();
  }

  async #lead(at: LogCursor): Promise<Leadership> {
    if (this.#failure !== undefined) throw this.#failure;
    const before = this.#writer;
    await before?.hold();
    const end = this.#options.end();
    if (at.batchNumber !== end.batchNumber || Buffer.compare(at.hash, end.hash) !== 0) {
      before?.resume();
      if (at.batchNumber >= end.batchNumber) throw lostBefore(at, end);
      return { kind: 'behind', lastEntry: end.entry };
    }
    before?.fence();
    const writer = new GroupCommitWriter({
      ...this.#options,
      epoch: end.epoch + 1,
      nextPosition: end.position + 1,
      commit: (group, epoch) => this.#commit(group, epoch),
    });
    this.#writer = writer;
    await writer.appendEmptyBatch();
    return { kind: 'leading', writer, at: this.#options.end() };
  }

  async #commit(group: readonly PendingAppend[], epoch: number): Promise<number> {
    try {
      return await this.#options.commit(group, epoch);
    } catch (error) {
      this.#failure = ioError('writing the log', error);
      throw this.#failure;
    }
  }
}

/** Returns the error for a log that no longer contains a batch, although that batch was read from it earlier. */
export function lostBefore(cursor: LogCursor, end: LogCursor): LogError {
  return new LogError(
    'LOST',
    `The log ends at position ${end.position}, batch ${end.batchNumber}, and does not have batch ${cursor.batchNumber}, ` +
      `up to position ${cursor.position}, which was read from it: acknowledged records are missing. ` +
      'Restore the data directory from a backup.',
  );
}
