/**
 * Appends batches to the log, several at a time, and reports when they are durable.
 *
 * Invariants:
 *  1. Batches are confirmed in log order.
 *  2. After a failed append nothing is confirmed any more: the partition has failed.
 */
import { LogError, type AppendRequest, type LogWriter } from '@grevy/log';
import { invariant, type Runtime } from '@grevy/protocol';
import { OVERDUE_WRITE_MS } from '../limits.js';

export interface CommitPipelineEvents {
  /** The log is durable up to this position. @param commitMs the time since the append */
  confirmed(position: number, commitMs: number): void;
  failed(error: unknown): void;
}

export class CommitPipeline {
  readonly #waiters: { readonly position: number; resolve(): void; reject(error: unknown): void }[] = [];
  #inFlight = 0;
  #confirmedPosition: number;
  #appendedPosition: number;
  /**
   * When the log last made progress: the time at which it last confirmed an append, or at which it got the first append after
   * being idle.
   */
  #progressMs = 0;
  #failure: unknown;

  constructor(
    private readonly writer: LogWriter,
    /** Position of the last record on the log. */
    lastPosition: number,
    private readonly maxInFlight: number,
    private readonly runtime: Pick<Runtime, 'monotonicMs'>,
    private readonly events: CommitPipelineEvents,
  ) {
    this.#confirmedPosition = lastPosition;
    this.#appendedPosition = lastPosition;
  }

  /** Position of the last record that is known to be durable. */
  get confirmedPosition(): number {
    return this.#confirmedPosition;
  }

  /** Position of the last record that was given to the log. */
  get appendedPosition(): number {
    return this.#appendedPosition;
  }

  get isFull(): boolean {
    return this.#inFlight >= this.maxInFlight;
  }

  /** Whether another append would have to wait, because the log writes one append at a time and is busy. */
  get isWriterBusy(): boolean {
    return this.writer.isSerial && !this.isIdle;
  }

  /** Appends that the log has not confirmed yet. */
  get inFlight(): number {
    return this.#inFlight;
  }

  get isIdle(): boolean {
    return this.#inFlight === 0;
  }

  get isOverdue(): boolean {
    return !this.isIdle && this.runtime.monotonicMs() - this.#progressMs > OVERDUE_WRITE_MS;
  }

  append(batch: AppendRequest): void {
    invariant(this.#failure === undefined, 'Nothing may be appended after a failed append');
    invariant(!this.isFull, 'Nothing may be appended to a full pipeline');
    invariant(batch.firstPosition === this.#appendedPosition + 1, 'A batch must follow the previous batch');
    this.#inFlight += 1;
    const appendedAt = this.runtime.monotonicMs();
    if (this.#inFlight === 1) this.#progressMs = appendedAt;
    const { firstPosition, recordCount } = batch;
    const lastPosition = firstPosition + recordCount - 1;
    this.#appendedPosition = lastPosition;
    this.writer.append(batch).then(
      (outcome) => {
        this.#inFlight -= 1;
        try {
          if (outcome === 'fenced') throw new LogError('FENCED', 'Another broker leads the partition.');
          this.#confirmed(firstPosition, lastPosition, this.runtime.monotonicMs() - appendedAt);
        } catch (error) {
          this.#failed(error);
        }
      },
      (error: unknown) => {
        this.#inFlight -= 1;
        this.#failed(error);
      },
    );
  }

  /** Resolves when the record is durable, and rejects if an append fails first. Positions must not decrease from call to call. */
  async whenConfirmed(position: number): Promise<void> {
    if (position <= this.#confirmedPosition) return;
    if (this.#failure !== undefined) throw this.#failure;
    await new Promise<void>((resolve, reject) => {
      this.#waiters.push({ position, resolve, reject });
    });
  }

  #confirmed(firstPosition: number, position: number, commitMs: number): void {
    if (this.#failure !== undefined) return;
    invariant(firstPosition === this.#confirmedPosition + 1, 'Batches must be confirmed in log order');
    this.#confirmedPosition = position;
    this.#progressMs = this.runtime.monotonicMs();
    this.events.confirmed(position, commitMs);
    while (this.#waiters[0] !== undefined && this.#waiters[0].position <= position) {
      this.#waiters.shift()?.resolve();
    }
  }

  #failed(error: unknown): void {
    if (this.#failure !== undefined) return;
    this.#failure = error;
    for (const waiter of this.#waiters.splice(0)) waiter.reject(error);
    this.events.failed(error);
  }
}
