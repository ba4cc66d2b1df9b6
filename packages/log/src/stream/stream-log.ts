/** The log of a partition on a stream that several brokers share. Each broker has its own `StreamLog`. */
import type { Runtime } from '@grevy/protocol';
import { SYSTEM_RUNTIME } from '@grevy/runtime';
import type { EntryStream } from '../entry-stream.js';
import { MAX_BATCH_PAYLOAD_BYTES } from '../limits.js';
import { LogError } from '../log-error.js';
import type {
  FollowedBatch,
  FollowOptions,
  LeadershipTransfer,
  LeaderInfo,
  Leadership,
  LogCursor,
  PartitionLog,
} from '../partition-log.js';
import { StreamAccess } from './stream-access.js';
import { followStream } from './stream-follower.js';
import { StreamLeadership } from './stream-leadership.js';
import { findInStream } from './stream-search.js';
import { StreamWriter } from './stream-writer.js';

export interface StreamLogOptions {
  readonly partitionId: number;
  /** The underlying stream. Closing the log does not close it. */
  readonly stream: EntryStream;
  readonly runtime?: Runtime;
  /** Largest payload of a batch that the stream takes. */
  readonly maxPayloadBytes?: number;
  /**
   * After the stream has got a new leader, how long its most recent entries may be missing before they count as lost. The default
   * is 30 s.
   */
  readonly lostAfterMs?: number;
}

export class StreamLog implements PartitionLog {
  readonly partitionId: number;
  readonly #access: StreamAccess;
  readonly #leadership: StreamLeadership;
  readonly #maxPayloadBytes: number;
  readonly #closed = new AbortController();
  #writer: StreamWriter | undefined;
  #closing: Promise<void> | undefined;

  constructor({
    runtime = SYSTEM_RUNTIME,
    maxPayloadBytes = MAX_BATCH_PAYLOAD_BYTES,
    ...options
  }: StreamLogOptions) {
    this.partitionId = options.partitionId;
    this.#access = new StreamAccess({ ...options, runtime, closed: this.#closed.signal });
    this.#leadership = new StreamLeadership(this.#access);
    this.#maxPayloadBytes = maxPayloadBytes;
  }

  follow(from: LogCursor, signal: AbortSignal, options: FollowOptions = {}): AsyncIterable<FollowedBatch> {
    return followStream(this.#access, from, signal, options);
  }

  async find(position: number | 'start'): Promise<LogCursor> {
    this.#access.refuseClosed();
    return findInStream(this.#access, position);
  }

  async lead(
    at: LogCursor,
    leader: LeaderInfo,
    timeoutMs: number,
    transfer?: LeadershipTransfer,
  ): Promise<Leadership> {
    this.#access.refuseClosed();
    this.#access.failsOver();
    const failover = await this.#leadership.take(at, leader, timeoutMs, transfer);
    if (failover.kind !== 'leading') return failover;
    const writer = new StreamWriter(this.#access, failover.at, this.#maxPayloadBytes);
    this.#writer = writer;
    return { kind: 'leading', writer, at: failover.at };
  }

  /**
   * Removes the batches before a position from the stream, except for the last of them. That batch is kept so that a cursor at
   * the position can still be verified, and so that the stream is never empty.
   */
  async compactBefore(position: number): Promise<void> {
    try {
      const { entry } = await this.find(position);
      if (entry > 0) await this.#access.stream.purgeBefore(entry);
    } catch (error) {
      if (!(error instanceof LogError && error.code === 'TRIMMED')) throw error;
    }
  }

  close(): Promise<void> {
    this.#closing ??= this.#close();
    return this.#closing;
  }

  async #close(): Promise<void> {
    const written = this.#writer?.close();
    this.#closed.abort();
    await written;
  }
}
