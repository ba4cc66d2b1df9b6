/** The counter above which the partition issues its keys, as far as its log has recorded one (ADR 181). */
import { VALUE_TYPES, type ValueOf } from '@grevy/protocol';
import { entityCodec } from './entity-codec.js';
import type { StringTable } from './table/string-table.js';
import type { TableSet } from './table/table-set.js';

const ONLY_ROW = 'partition';

export class LowestKey {
  readonly #table: StringTable<ValueOf<'LOWEST_KEY'>>;

  constructor(tables: TableSet) {
    this.#table = tables.stringTable('lowest-key', entityCodec(VALUE_TYPES.LOWEST_KEY.value));
  }

  get counter(): number {
    return this.#table.get(ONLY_ROW)?.counter ?? 0;
  }

  raise(counter: number): void {
    if (counter > this.counter) this.#table.put(ONLY_ROW, { counter });
  }
}
