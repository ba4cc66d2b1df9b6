/** Selects the records that at least one of several exporters wants. */
import type { ExportedRecord, RecordFilter } from '@grevy/exporter-api';
import { RECORD_TYPES, VALUE_TYPE_NAMES, type RecordType, type ValueType } from '@grevy/protocol';

type SelectableRecord = Pick<ExportedRecord, 'position' | 'recordType' | 'valueType'>;

export class RecordSelection {
  // The record types and value types that the filters accept. They are computed once, because a filter always gives the same
  // result for the same type.
  readonly #types: ReadonlySet<RecordType>;
  readonly #values: ReadonlySet<ValueType>;
  readonly #skippedPositions: ReadonlySet<number>;
  readonly hasAll: boolean;
  /** Caches the result for the previous record, because the next record usually has the same types. */
  readonly #last: { recordType?: RecordType; valueType?: ValueType; isWanted: boolean } = { isWanted: false };

  /** @param skippedPositions the positions of the records that no exporter gets */
  constructor(filters: readonly RecordFilter[], skippedPositions: ReadonlySet<number>) {
    this.#types = new Set(RECORD_TYPES.filter((type) => filters.some((filter) => filter.acceptType(type))));
    this.#values = new Set(
      VALUE_TYPE_NAMES.filter((type) => filters.some((filter) => filter.acceptValue(type))),
    );
    this.#skippedPositions = skippedPositions;
    this.hasAll =
      this.#types.size === RECORD_TYPES.length &&
      this.#values.size === VALUE_TYPE_NAMES.length &&
      skippedPositions.size === 0;
  }

  has({ recordType, valueType, position }: SelectableRecord): boolean {
    if (this.hasAll) return true;
    if (recordType !== this.#last.recordType || valueType !== this.#last.valueType) {
      this.#last.recordType = recordType;
      this.#last.valueType = valueType;
      this.#last.isWanted = this.#types.has(recordType) && this.#values.has(valueType);
    }
    return (
      this.#last.isWanted && (this.#skippedPositions.size === 0 || !this.#skippedPositions.has(position))
    );
  }
}
