/**
 * Paces the batch operations of a partition, and ends an operation if the gateway that selects its items stops sending them (ADR
 * 124).
 * Invariant: at most BATCH_OPERATION_ITEMS_PER_STEP items are on the log and not yet processed, so other commands never wait
 * behind more than these.
 */
import { batchOperationSteps, failAbandonedSelection, type EngineState } from '@grevy/engine';
import { invariant, partitionOfKey, type AnyRecord, type Key } from '@grevy/protocol';
import {
  BATCH_OPERATION_ITEMS_PER_STEP,
  BATCH_OPERATION_FAILOVER_PAUSE_MS,
  BATCH_OPERATION_STEP_MS,
  SELECTION_CHECK_MS,
  SELECTION_TIMEOUT_MS,
} from '../limits.js';
import type { CheckOutlet } from './check-outlet.js';
import type { Moment } from './moment.js';
import { Period } from './period.js';

/**
 * The latest chunk of a batch operation's items that the scheduler has seen, and when it first saw that chunk. The time is
 * monotonic, so that a change of the wall clock cannot make the selection of items time out.
 */
interface SeenChunk {
  readonly chunkNumber: number;
  readonly sinceMs: number;
}

export class BatchOperationScheduler {
  #stepPause: Period;
  readonly #selectionPause: Period;
  #waitingCommands = 0;
  #lastChunks = new Map<Key, SeenChunk>();

  constructor(
    private readonly state: EngineState,
    private readonly outlet: CheckOutlet,
    at: Moment,
  ) {
    // This code runs when the partition gets a new leader. Meanwhile, the partition that coordinates a running batch operation
    // may have accepted a command to suspend or cancel it. The first step is delayed, so that such a command can arrive before
    // more items are processed.
    const mayHaveMissedStop = [...state.batchOperations.withDuty('execute')].some(
      ({ value }) => partitionOfKey(value.batchOperationKey) !== state.partitionId,
    );
    this.#stepPause = new Period(
      mayHaveMissedStop ? BATCH_OPERATION_FAILOVER_PAUSE_MS : BATCH_OPERATION_STEP_MS,
      at,
    );
    this.#selectionPause = new Period(SELECTION_CHECK_MS, at);
  }

  /** Milliseconds until the next check; infinite if no batch operation needs one. */
  restMs(at: Moment): number {
    return Math.min(
      this.#mayStep ? this.#stepPause.restMs(at) : Infinity,
      this.#awaitsSelection ? this.#selectionPause.restMs(at) : Infinity,
    );
  }

  check(at: Moment): void {
    if (this.#mayStep && this.#stepPause.restMs(at) === 0) {
      this.#stepPause = new Period(BATCH_OPERATION_STEP_MS, at);
      const commands = batchOperationSteps(this.state, BATCH_OPERATION_ITEMS_PER_STEP);
      invariant(
        commands.length <= BATCH_OPERATION_ITEMS_PER_STEP,
        'A step must not exceed its limit of items',
      );
      this.#waitingCommands = commands.length;
      this.outlet.write(commands);
    }
    if (this.#awaitsSelection && this.#selectionPause.isOver(at)) this.#checkSelections(at.monotonicMs);
  }

  commandProcessed({ valueType }: AnyRecord): void {
    // The count must not fall below zero: commands that a previous leader has left on the log were never counted.
    if (valueType === 'BATCH_OPERATION_EXECUTION' && this.#waitingCommands > 0) this.#waitingCommands -= 1;
  }

  get #mayStep(): boolean {
    return this.#waitingCommands === 0 && this.state.batchOperations.hasAny('execute');
  }

  get #awaitsSelection(): boolean {
    return this.state.batchOperations.hasAny('await-selection');
  }

  #checkSelections(nowMs: number): void {
    const before = this.#lastChunks;
    this.#lastChunks = new Map();
    for (const { value, lastChunkNumber } of this.state.batchOperations.withDuty('await-selection')) {
      const key = value.batchOperationKey;
      const seen = before.get(key);
      const sinceMs = seen?.chunkNumber === lastChunkNumber ? seen.sinceMs : nowMs;
      if (nowMs - sinceMs >= SELECTION_TIMEOUT_MS) this.outlet.write([failAbandonedSelection(key)]);
      else this.#lastChunks.set(key, { chunkNumber: lastChunkNumber, sinceMs });
    }
  }
}
