/**
 * Schedules erasure passes, which remove deleted values from a broker's files (ADR 278). Each store gets several passes within
 * the erasure deadline, and a blocked pass is retried. A pass covers everything that was deleted before it began, so individual
 * deletions need not be tracked.
 */
import type { BrokerLogger } from '@grevy/broker';
import type { Runtime } from '@grevy/protocol';
import { messageOf } from '@grevy/protocol/message-of';
import { Housekeeping, type Pace, sleep, staggerMs } from '@grevy/runtime';
import { ERASURE } from '../limits.js';
import { type ClockReading, elapsedMs, type ErasureTimes } from './erasure-times.js';

/**
 * One attempt at an erasure pass.
 * @throws the reason if the pass is blocked
 */
type Attempt = (pace: Pace) => Promise<void>;

export interface ErasedStore {
  readonly name: 'log' | 'checkpoint' | 'history' | 'documents' | 'leftovers' | 'kept-files';
  readonly partitionId?: number;
  /**
   * Begins an erasure pass, and returns the function that makes one attempt at it.
   * @param previousMs the system time at which the last complete pass began
   */
  beginPass(previousMs: number): Attempt;
}

export interface ErasureScheduleOptions {
  /**
   * The stores to erase, in groups. Each group is a function that lists its current stores. The groups are erased in parallel,
   * and the stores within a group one at a time.
   */
  readonly groups: readonly (() => readonly ErasedStore[])[];
  readonly nodeId: number | undefined;
  readonly deadlineMs: number;
  readonly times: Pick<ErasureTimes, 'get' | 'set' | 'close'>;
  readonly now: () => ClockReading;
  readonly isClockAdjustable: boolean;
  readonly runtime: Runtime;
  readonly logger: BrokerLogger;
}

interface Pass {
  readonly began: ClockReading;
  readonly attempt: Attempt;
  /** The time at which the erasure pass began. This time and `retryAtMs` are on the monotonic clock. */
  readonly beganMs: number;
  retryAtMs: number;
  failures: number;
  loggedReason?: string;
}

export class ErasureSchedule {
  readonly #closed = new AbortController();
  readonly #repeatAtMs = new Map<string, number>();

  constructor(private readonly options: ErasureScheduleOptions) {
    for (const group of options.groups) void this.#run(group);
  }

  get #periodMs(): number {
    return this.options.deadlineMs / ERASURE.passesPerDeadline;
  }

  /** Returns the time since the store's last complete pass began. Values deleted within that time may still be on disk. */
  lagMs(store: ErasedStore): number {
    return elapsedMs(this.options.times.get(idOf(store)), this.options.now());
  }

  /** Stops the schedule. A running attempt ends at its next step, or when its store closes. */
  close(): Promise<void> {
    this.#closed.abort();
    return this.options.times.close();
  }

  async #run(group: () => readonly ErasedStore[]): Promise<void> {
    const { nodeId, runtime, isClockAdjustable } = this.options;
    const { signal } = this.#closed;
    const { min, max } = ERASURE.checkMs;
    const passes = new Map<string, Pass>();
    const checkMs = isClockAdjustable ? min : Math.min(max, this.#periodMs / 4);
    for (let delayMs = min + staggerMs(checkMs, { nodeId }); ;) {
      await sleep(runtime, delayMs, signal);
      if (signal.aborted) return;
      const stores = new Map(group().map((store) => [idOf(store), store]));
      for (const id of passes.keys()) if (!stores.has(id)) passes.delete(id);
      for (const [id, store] of stores) {
        const pass = passes.get(id) ?? this.#beginIfDue(store);
        if (pass === undefined || runtime.monotonicMs() < pass.retryAtMs) continue;
        if (await this.#attempt(store, pass)) passes.delete(id);
        else passes.set(id, pass);
      }
      delayMs = passes.size > 0 ? min : checkMs;
    }
  }

  #beginIfDue(store: ErasedStore): Pass | undefined {
    const { runtime, times, now, deadlineMs } = this.options;
    const [id, lagMs, beganMs] = [idOf(store), this.lagMs(store), runtime.monotonicMs()];
    if (lagMs < this.#periodMs && beganMs < (this.#repeatAtMs.get(id) ?? Infinity)) return undefined;
    // After a long downtime or a clock jump, retention may still be deleting values that expired long ago. This erasure pass
    // would miss the values that are deleted after it begins, so a second pass is scheduled soon.
    this.#repeatAtMs.set(id, lagMs < deadlineMs ? Infinity : beganMs + ERASURE.repeatAfterJumpMs);
    return {
      began: now(),
      attempt: store.beginPass(times.get(id).systemMs),
      beganMs,
      retryAtMs: 0,
      failures: 0,
    };
  }

  /** Makes one attempt at an erasure pass, and resolves to whether the pass is complete. */
  async #attempt(store: ErasedStore, pass: Pass): Promise<boolean> {
    const { runtime, times, logger } = this.options;
    const { signal } = this.#closed;
    const { name, partitionId } = store;
    const subject = `The erasure of store '${name}'${partitionId === undefined ? '' : ` of partition ${partitionId}`}`;
    try {
      signal.throwIfAborted();
      await pass.attempt(Housekeeping.of(runtime).pace('erasure', signal));
      signal.throwIfAborted();
      await times.set(idOf(store), pass.began);
      logger[pass.loggedReason === undefined ? 'debug' : 'info']({ partitionId }, `${subject} is complete`);
      return true;
    } catch (error) {
      const [reason, nowMs] = [messageOf(error), runtime.monotonicMs()];
      const backoffMs = ERASURE.checkMs.min * 1.25 ** pass.failures++;
      pass.retryAtMs = nowMs + Math.min(backoffMs, ERASURE.maxRetryMs, this.#periodMs / 4);
      if (signal.aborted || reason === pass.loggedReason) return false;
      const isLate = nowMs - pass.beganMs >= ERASURE.warnAfterMs;
      if (isLate) pass.loggedReason = reason;
      logger[isLate ? 'warn' : 'debug']({ partitionId }, `${subject} is held up, and is retried: ${reason}`);
      return false;
    }
  }
}

function idOf({ name, partitionId }: ErasedStore): string {
  return partitionId === undefined ? name : `${name}-${partitionId}`;
}
