/**
 * A compact batch is limited by the bytes that the log stores, where a repeated value counts once (ADR 244, ADR 271). An ordinary
 * batch counts every record whole, as Zeebe does. The engine falls back to a compact batch when a single command does not fit.
 */
import {
  type AnyRecord,
  BatchWriter,
  EMPTY_DOCUMENT,
  encodeRecord,
  type EventIntentOf,
  type Key,
  measureRecordSize,
  type ValueOf,
  type ValueType,
} from '@grevy/protocol';
import { COMPACT_BATCH_RESERVE_BYTES, MAX_COMPACT_BATCH_EXPANSION } from '../limits.js';
import type { EngineState } from '../state/engine-state.js';
import type { BatchBudget } from './batch.js';
import { Processing } from './processing.js';

/**
 * A margin for each record, because the log numbers identifiers across a whole turn, which may take a few more bytes than
 * measured here.
 */
const RECORD_MARGIN_BYTES = 8;

export class CompactBudget implements BatchBudget {
  readonly #writer = new BatchWriter();
  #maxStoredBytes: number;
  readonly #maxDecodedBytes: number;
  /** The decoded size, which is the cost of the batch for its readers. */
  usedBytes = 0;

  constructor(state: EngineState, maxBatchBytes: number) {
    this.#writer.reset(state.featureLevel.has('ENGINE_OF_8_10'));
    this.#maxStoredBytes = maxBatchBytes + COMPACT_BATCH_RESERVE_BYTES;
    this.#maxDecodedBytes = this.#maxStoredBytes * MAX_COMPACT_BATCH_EXPANSION;
  }

  /** Charges a record, and returns whether it fits. If not, the budget stays exhausted, and the batch is rolled back. */
  take(record: AnyRecord): boolean {
    this.usedBytes += measureRecordSize(record);
    if (this.usedBytes > this.#maxDecodedBytes) return false;
    encodeRecord(this.#writer, record);
    this.#maxStoredBytes -= RECORD_MARGIN_BYTES;
    return this.freeBytes >= 0;
  }

  hasCapacityFor(bytes: number): boolean {
    return bytes <= this.freeBytes;
  }

  get freeBytes(): number {
    return Math.min(this.#maxStoredBytes - this.#writer.length, this.#maxDecodedBytes - this.usedBytes);
  }
}

/**
 * The events that repeat the variables of a delivered message. In a compact batch, that would leave no capacity for the next
 * message.
 */
const REPEATS_MESSAGE: { readonly [V in ValueType]?: readonly EventIntentOf<V>[] } = {
  MESSAGE_SUBSCRIPTION: ['CORRELATED'],
  PROCESS_MESSAGE_SUBSCRIPTION: ['DELETING', 'MIGRATED'],
};

export class CompactProcessing extends Processing {
  override event<V extends ValueType>(
    valueType: V,
    intent: EventIntentOf<V>,
    key: Key,
    value: ValueOf<V>,
    version?: number,
  ): void {
    const repeatsMessage = REPEATS_MESSAGE[valueType]?.includes(intent) === true;
    super.event(
      valueType,
      intent,
      key,
      repeatsMessage ? { ...value, variables: EMPTY_DOCUMENT } : value,
      version,
    );
  }
}

/** The value types of requests whose batch size depends on the process instance, so that their sender cannot reduce it. */
const REPAIRS: readonly ValueType[] = [
  'AD_HOC_SUB_PROCESS_INSTRUCTION',
  'INCIDENT',
  'PROCESS_INSTANCE',
  'PROCESS_INSTANCE_BUSINESS_ID',
  'PROCESS_INSTANCE_MIGRATION',
  'PROCESS_INSTANCE_MODIFICATION',
  'PROCESS_INSTANCE_SUSPENSION',
  'TIMER',
];

/**
 * Whether an oversized command is retried in a compact batch. Client requests other than repairs are rejected, as the client can
 * send less.
 */
export function isRetriedCompactly({ hasRequest, initialCommand }: Processing): boolean {
  return !hasRequest || REPAIRS.includes(initialCommand.valueType);
}
