/**
 * The log of one partition, which all replicas read and only the leader writes. Local files, memory and a replicated
 * stream implement it and pass one conformance suite.
 *
 * Invariants:
 *  1. Positions of batches begin at 1 and have no gaps. The batches that count form one chain: number, position and hash
 *     of each prove that it follows the one before.
 *  2. Epochs rise. Each begins with an initial entry, a batch without records, and only one leader writes in it.
 *  3. An append that resolves as durable survives, in order. An append that resolves as fenced is not on the log
 *     and never will be. If a response is lost, the log finds out which of the two applies.
 *  4. Readers get exactly the appended bytes. Corruption causes an error, never a gap.
 *  5. After an append was rejected with DISK_FULL or IO_FAILED, the log has stopped: no later one resolves as durable.
 *
 * To start, `find` the position after the checkpoint and try to `lead` from that cursor. While the result
 * is 'behind', `follow` up to the entry that it names, and try again.
 */

export interface AppendRequest {
  /** Position of the first record; must be one above the last record appended. */
  readonly firstPosition: number;
  /**
   * The number of positions that the batch takes, at least one. Normally each position has one record in the payload. The
   * exceptions are a document of variables (ADR 380), and a batch that skips the positions of lost records (ADR 76).
   */
  readonly recordCount: number;
  /** Encoded records. The bytes belong to the log until the append settles. */
  readonly payload: Uint8Array;
}

export interface LogBatch {
  readonly firstPosition: number;
  /** The position of the last record, or `firstPosition - 1` if the batch has no records. */
  readonly lastPosition: number;
  /** Epoch of the leader that wrote the batch. */
  readonly epoch: number;
  /** Number of the batch in its log, from 1 without gaps. */
  readonly batchNumber: number;
  /** Encoded records; empty when there are none. */
  readonly payload: Uint8Array;
}

/** A reader's place in the log, with the hash that the next batch has to carry. */
export interface LogCursor {
  /** The position of the last record read, or 0 at the start of the log. */
  readonly position: number;
  readonly epoch: number;
  readonly batchNumber: number;
  /** Hash of the last batch. */
  readonly hash: Uint8Array;
  /** Sequence number of the last batch in a replicated stream. In a local log it equals the batch number. */
  readonly entry: number;
}

export interface LeaderInfo {
  readonly nodeId: number;
  /** Identifies this run of the broker's process. */
  readonly member: string;
  readonly version: string;
}

/**
 * The position at which the previous leader has stepped down gracefully: its epoch and its last log entry. It had no append in
 * flight when it closed its writer.
 */
export type LeadershipTransfer = Pick<LogCursor, 'epoch' | 'entry'>;

export type Leadership =
  | {
      readonly kind: 'leading';
      readonly writer: LogWriter;
      /** The cursor after the new leader's initial entry. */
      readonly at: LogCursor;
    }
  /** The log has entries after the cursor. Follow it at least up to `lastEntry`, then try again. */
  | { readonly kind: 'behind'; readonly lastEntry: number }
  /** A leader with a higher epoch has taken over. */
  | { readonly kind: 'fenced' }
  /** The log has no majority, or did not respond in time. */
  | { readonly kind: 'unavailable'; readonly reason: string };

export interface PartitionLog {
  readonly partitionId: number;
  /**
   * Yields the durable batches after the cursor, including those without records. At the end of the log it waits for more, until
   * the signal aborts.
   * @throws {LogError} TRIMMED, CORRUPT, LOST, NEWER_FORMAT, CLOSED
   */
  follow(from: LogCursor, signal: AbortSignal, options?: FollowOptions): AsyncIterable<FollowedBatch>;
  /**
   * Returns the cursor before the batch that contains a position, or for `'start'` before the oldest kept batch. For a position
   * that is not written yet, it returns the end of the log.
   * @throws {LogError} TRIMMED, CORRUPT, CLOSED
   */
  find(position: number | 'start'): Promise<LogCursor>;
  /**
   * Tries once to become the leader by appending an initial entry after `at`, and fences the previous leader. It gives up after
   * about `timeoutMs`, unless that entry has already reached the log.
   * @param transfer the leadership transfer of a previous leader that has stepped down gracefully, and therefore needs no fencing
   * @throws {LogError} CORRUPT, LOST, CLOSED, DISK_FULL, IO_FAILED
   */
  lead(
    at: LogCursor,
    leader: LeaderInfo,
    timeoutMs: number,
    transfer?: LeadershipTransfer,
  ): Promise<Leadership>;
  /** Deletes batches that end before the position. The log may keep some of them. */
  compactBefore(position: number): Promise<void>;
  /** Waits for the appends in flight, then frees everything. Later calls fail with CLOSED. */
  close(): Promise<void>;
}

/** The options for following a log. Only a replicated log uses them. */
export interface FollowOptions {
  /**
   * Makes this reader the one that fetches the log for its broker. It is awaited between two fetches, and is told whether the
   * last one has reached the end of the log, or has failed.
   */
  readonly pause?: (isAtEnd: boolean) => Promise<void>;
}

export interface FollowedBatch extends LogBatch {
  /** The cursor after this batch. */
  readonly cursor: LogCursor;
  /** The new leader, if this batch is the initial entry of an epoch in a replicated log. */
  readonly leader?: LeaderInfo;
}

export type AppendOutcome = 'durable' | 'fenced';

export interface LogWriter {
  readonly epoch: number;
  /**
   * Appends one batch; several may be in flight, and they resolve in order.
   * @throws {LogError} OUT_OF_ORDER, TOO_LARGE, TOO_MANY_IN_FLIGHT, CLOSED, CORRUPT, LOST, DISK_FULL, IO_FAILED
   */
  append(request: AppendRequest): Promise<AppendOutcome>;
  /** True if a write begins only after the previous write is durable. In a replicated log, appends overlap instead. */
  readonly isSerial: boolean;
  /**
   * The monotonic time, in milliseconds, since which waiting appends have made no progress. It is undefined if no append is
   * waiting.
   */
  readonly stalledSince: number | undefined;
  /** The cursor after the last durable append. Only the writer of a replicated log provides it. */
  readonly confirmed?: LogCursor | undefined;
  /**
   * The leadership transfer for the next leader. It is set once a replicated log's writer has closed with all appends confirmed.
   */
  readonly leadershipTransfer?: LeadershipTransfer | undefined;
  /** Refuses new appends, and waits for those in flight. The log can still be followed. */
  close(): Promise<void>;
}
