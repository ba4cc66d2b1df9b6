/**
 * Sends the changes of one checkpoint to the writer thread, and waits for their commit.
 *
 * Invariants
 *  1. A writer ends with either a commit or an abort, and writes nothing afterwards.
 *  2. Until the commit has resolved, the previous checkpoint stays valid.
 */

import { invariant } from '@grevy/protocol';
import { messageOf } from '@grevy/protocol/message-of';
import { packChanges, type EntityChange } from './change-batch.js';
import { CheckpointWriteError } from './checkpoint-error.js';
import type { NextCheckpoint } from './checkpoints.js';
import { MAX_CLOSE_MS, MAX_UNWRITTEN_BYTES } from './limits.js';
import type { BeginRequest, WriterReply, WriterRequest } from './writer-protocol.js';
import type { Send, WriterListener } from './writer-thread.js';

interface Waiter {
  resolve(): void;
  reject(error: CheckpointWriteError): void;
}

type CheckpointEnd = Exclude<WriterReply['type'], 'written'>;

/** Called once when the checkpoint has been committed or aborted, or has failed. */
export type WriterEnd = (end: CheckpointEnd) => void;

export class CheckpointWriter implements NextCheckpoint, WriterListener {
  readonly #send: Send;
  readonly #closed = new Int32Array(new SharedArrayBuffer(Int32Array.BYTES_PER_ELEMENT));
  readonly #ended: WriterEnd;
  #state: 'open' | 'ending' | 'ended' = 'open';
  #failure: CheckpointWriteError | undefined;
  #isCommitRequested = false;
  #step = {};
  #unwrittenBytes = 0;
  #waiting: Waiter[] = [];
  #ending: Waiter | undefined;
  #lastReply: Promise<void> | undefined;

  /**
   * Begins a checkpoint on the writer thread.
   * @param syncFileName syncs the store's directory. It is given only if the store's file has been replaced by a rename that is
   * not yet durable.
   */
  constructor(
    queue: (checkpoint: WriterListener) => Send,
    ended: WriterEnd,
    begin: Omit<BeginRequest, 'type' | 'closed'>,
    private readonly syncFileName?: () => Promise<void>,
  ) {
    this.#ended = ended;
    this.#send = queue(this);
    this.#send({ type: 'begin', ...begin, closed: this.#closed });
  }

  /** See `Checkpoints.awaitedWrite`. */
  get awaitedWrite(): object | undefined {
    return this.#unwrittenBytes > 0 || this.#state === 'ending' ? this.#step : undefined;
  }

  /**
   * Adds changes of one table, and copies them before it returns. The caller must await the result, which applies
   * back-pressure while the writer thread is behind.
   * @throws CheckpointWriteError (as a rejection) when the checkpoint has failed.
   */
  async write(table: string, changes: readonly EntityChange[]): Promise<void> {
    this.#requireOpen();
    const packed = packChanges(changes);
    this.#unwrittenBytes += packed.byteLength;
    this.#send({ type: 'write', table, changes: packed });
    if (this.#unwrittenBytes <= MAX_UNWRITTEN_BYTES) return;
    await new Promise<void>((resolve, reject) => this.#waiting.push({ resolve, reject }));
  }

  /**
   * Commits the changes as the state at `position` of the log. Resolves when the checkpoint is durable.
   * @throws CheckpointWriteError (as a rejection) when the commit fails; the previous checkpoint then stays valid.
   */
  async commit(position: number, metadata: Uint8Array): Promise<void> {
    if (this.syncFileName !== undefined) await this.syncFileName();
    this.#requireOpen();
    this.#isCommitRequested = true;
    await this.#endWith({ type: 'commit', position, metadata });
  }

  /** Discards the changes. A commit that is under way is awaited instead. */
  async abort(): Promise<void> {
    await (this.#state === 'open' ? this.#endWith({ type: 'abort' }) : this.#lastReply)?.catch(
      () => undefined,
    );
  }

  /** Blocks until the writer thread has closed the environment, which it does right after an abort or a failure. */
  waitUntilClosed(): void {
    Atomics.wait(this.#closed, 0, 0, MAX_CLOSE_MS);
  }

  replied(reply: WriterReply): void {
    this.#step = {};
    switch (reply.type) {
      case 'written':
        this.#unwrittenBytes -= reply.byteCount;
        if (this.#unwrittenBytes <= MAX_UNWRITTEN_BYTES) this.#resume();
        break;
      case 'committed':
      case 'aborted':
        this.#end(reply.type);
        break;
      case 'failed':
        this.#failure = new CheckpointWriteError(`The checkpoint could not be written: ${reply.detail}`);
        this.#end(reply.type);
        break;
    }
  }

  #endWith(request: WriterRequest): Promise<void> {
    this.#state = 'ending';
    this.#send(request);
    return (this.#lastReply = new Promise((resolve, reject) => (this.#ending = { resolve, reject })));
  }

  #requireOpen(): void {
    if (this.#failure !== undefined) throw this.#failure;
    invariant(!this.#isCommitRequested, 'The checkpoint was already committed');
    // This is an ordinary error and not a broken invariant, because closing the store aborts a checkpoint that the partition may
    // still be writing.
    if (this.#state !== 'open') throw new CheckpointWriteError('The checkpoint was aborted');
  }

  #resume(): void {
    const waiting = this.#waiting;
    this.#waiting = [];
    for (const { resolve, reject } of waiting) {
      if (this.#failure === undefined) resolve();
      else reject(this.#failure);
    }
  }

  #end(end: CheckpointEnd): void {
    this.#state = 'ended';
    try {
      this.#ended(end);
    } catch (error) {
      const detail = messageOf(error);
      this.#failure ??= new CheckpointWriteError(`The new checkpoint cannot be used: ${detail}`, {
        cause: error,
      });
    }
    this.#resume();
    if (this.#failure === undefined) this.#ending?.resolve();
    else this.#ending?.reject(this.#failure);
  }
}
