/**
 * Numbers the exported records of each value type without gaps, because readers of the index rely on that (spec 04 §B3, §D1).
 * Invariant: a record that is exported again gets the same number, because the counters are stored with the export position.
 * If records of the log were lost (ADR 76), their numbers may be in use already. Numbering then continues from the log position,
 * which is higher than all of those numbers.
 */
import { makeKey, MIN_SKIPPED_POSITIONS, type Key, type ValueType } from '@grevy/protocol';

interface StoredCounters {
  readonly recordCountersByValueType?: Partial<Record<ValueType, number>>;
  /** The position of the last record that was numbered. Stored counters may lack both this field and `floor`. */
  readonly position?: number | undefined;
  readonly floor?: number;
}

export class SequenceCounters {
  readonly #counters: Partial<Record<ValueType, number>>;
  readonly #partitionId: number;
  #position: number | undefined;
  #floor: number;

  /**
   * Restores the counters of a partition.
   * @param metadata the result of an earlier `toMetadata`, or undefined before the first record
   */
  constructor(partitionId: number, metadata: Uint8Array | undefined) {
    const stored =
      metadata === undefined ? {} : (JSON.parse(Buffer.from(metadata).toString()) as StoredCounters);
    this.#partitionId = partitionId;
    this.#counters = { ...stored.recordCountersByValueType };
    this.#position = metadata === undefined ? 0 : stored.position;
    this.#floor = stored.floor ?? 0;
  }

  /** Returns the sequence number of the next record. Like a key, it combines the partition id and a counter. */
  next(valueType: ValueType, position: number): Key {
    this.#position ??= position;
    if (position - this.#position > MIN_SKIPPED_POSITIONS) this.#floor = position - 1;
    this.#position = Math.max(this.#position, position);
    const counter = Math.max(this.#counters[valueType] ?? 0, this.#floor) + 1;
    this.#counters[valueType] = counter;
    return makeKey(this.#partitionId, counter);
  }

  toMetadata(): Uint8Array {
    const stored: StoredCounters = {
      recordCountersByValueType: this.#counters,
      position: this.#position,
      floor: this.#floor,
    };
    return Buffer.from(JSON.stringify(stored));
  }
}
