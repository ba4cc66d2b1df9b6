/**
 * Stores a lower bound for the key counter: the partition issues only keys above it. The bound is 0 unless a LOWEST_KEY event has
 * raised it (ADR 76).
 */
import { VALUE_TYPES, type ValueOf } from '@grevy/protocol';
import { entityCodec } from './entity-codec.js';
import type { StringTable } from './table/string-table.js';
import type { TableSet } from './table/table-set.js';

const RAISED_ROW = 'partition';
/**
 * The name of the table row that stores the key counter after the partition has skipped a range of keys. This counter is kept
 * apart from the one in `RAISED_ROW`, because they mean different things. Keys below the raised counter are free for imported
 * history, whereas keys below this counter may have been issued by this partition.
 */
const SKIPPED_ROW = 'skipped';

export class LowestKey {
  readonly #table: StringTable<ValueOf<'LOWEST_KEY'>>;

  constructor(tables: TableSet) {
    this.#table = tables.stringTable('lowest-key', entityCodec(VALUE_TYPES.LOWEST_KEY.value));
  }

  get counter(): number {
    return this.#table.get(RAISED_ROW)?.counter ?? 0;
  }

  raise(counter: number): void {
    if (counter > this.counter) this.#table.put(RAISED_ROW, { counter, previousCounter: 0 });
  }

  /**
   * The key counter at which a newly added partition starts. A restore may have removed an earlier partition with the same id,
   * and that partition's keys must not be issued again. The counter therefore lies above all keys that a restore has skipped.
   */
  get counterOfAddedPartitions(): number {
    return Math.max(this.counter, this.#table.get(SKIPPED_ROW)?.counter ?? 0);
  }

  skip(value: ValueOf<'LOWEST_KEY'>): void {
    this.#table.put(SKIPPED_ROW, value);
  }
}
