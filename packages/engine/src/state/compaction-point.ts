/**
 * Stores the newest compaction point, a position before which the log may be deleted. New records must therefore not refer to
 * earlier records (ADR 278).
 */
import { VALUE_TYPES, type ValueOf } from '@grevy/protocol';
import { entityCodec } from './entity-codec.js';
import type { StringTable } from './table/string-table.js';
import type { TableSet } from './table/table-set.js';

const ONLY_ROW = 'partition';

export class CompactionPoint {
  /**
   * The position of the last compaction point that was marked since the state was loaded, or 0 if there is none. Unlike
   * `position`, it is always in memory, so reading it cannot fail.
   */
  recentPosition = 0;
  readonly #table: StringTable<ValueOf<'COMPACTION_POINT'>>;

  constructor(tables: TableSet) {
    this.#table = tables.stringTable('compaction-point', entityCodec(VALUE_TYPES.COMPACTION_POINT.value));
  }

  get position(): number {
    return this.#table.get(ONLY_ROW)?.position ?? 0;
  }

  mark(value: ValueOf<'COMPACTION_POINT'>): void {
    this.#table.put(ONLY_ROW, value);
    this.recentPosition = value.position;
  }
}
