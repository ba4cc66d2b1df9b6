/**
 * Stores the newest compaction point, a position before which the log may be deleted. New records must therefore not refer to
 * earlier records (ADR 278).
 */
import { VALUE_TYPES, type ValueOf } from '@grevy/protocol';
import { entityCodec } from './entity-codec.js';
import type { SingleRow } from './table/single-row.js';
import type { TableSet } from './table/table-set.js';

export class CompactionPoint {
  /**
   * The position of the last compaction point that was marked since the state was loaded, or 0 if there is none. Unlike
   * `position`, it is always in memory, so reading it cannot fail.
   */
  recentPosition = 0;
  readonly #table: SingleRow<ValueOf<'COMPACTION_POINT'>>;

  constructor(tables: TableSet) {
    this.#table = tables.singleRow(
      'compaction-point',
      entityCodec(VALUE_TYPES.COMPACTION_POINT.value),
      VALUE_TYPES.COMPACTION_POINT.value.create({ position: 0 }),
    );
  }

  get position(): number {
    return this.#table.value.position;
  }

  mark(value: ValueOf<'COMPACTION_POINT'>): void {
    this.#table.put(value);
    this.recentPosition = value.position;
  }
}
