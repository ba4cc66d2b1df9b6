/**
 * If the records of a single command exceed the batch size limit, the engine retries it as a compact batch (ADR 244, ADR 271).
 * The ordinary limit counts every record in full, as Zeebe does. A compact batch counts only the bytes that the log stores, where
 * a repeated value is stored once.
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
import type { BatchBudget } from './batch.js';
import { Processing } from './processing.js';

/**
 * The extra bytes that are charged for each record. The log encodes the records of several commands together, with one table of
 * identifiers, so a record may take a few bytes more there than when it is measured here.
 */
const RECORD_MARGIN_BYTES = 8;

export class CompactBudget implements BatchBudget {
  readonly #writer = new BatchWriter();
  #maxStoredBytes: number;
  readonly #maxDecodedBytes: number;
  /** The size of the batch's records after decoding, which determines how much memory its readers need. */
  usedBytes = 0;

  constructor(maxBatchBytes: number) {
    this.#writer.reset(true);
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
 * The events that normally repeat the variables of a message that was already delivered. A compact batch omits those variables,
 * because a large old message could otherwise leave no space in the batch for the next message.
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

/**
 * The value types of requests that operate on a running process instance. The size of the records that such a request causes
 * depends on the instance. So the client cannot avoid an oversized batch by sending less data.
 */
const REPAIRS: readonly ValueType[] = [
  'AD_HOC_SUB_PROCESS_INSTRUCTION',
  'INCIDENT',
  'MULTI_INSTANCE',
  'PROCESS_INSTANCE',
  'PROCESS_INSTANCE_BUSINESS_ID',
  'PROCESS_INSTANCE_MIGRATION',
  'PROCESS_INSTANCE_MODIFICATION',
  'PROCESS_INSTANCE_SUSPENSION',
  'TIMER',
];

/**
 * Whether a command whose records exceed the batch size is retried in a compact batch. This applies to internal commands and to
 * the requests in `REPAIRS`. Other requests are rejected instead, because their client can send less data.
 */
export function isRetriedCompactly({ hasRequest, initialCommand }: Processing): boolean {
  return !hasRequest || REPAIRS.includes(initialCommand.valueType);
}
