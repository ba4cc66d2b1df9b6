/** A table with one row for the whole partition, such as a status or a counter. */
import type { StringTable } from './string-table.js';
import type { Entity } from './table-codec.js';

/** The key is stored in checkpoints, so it must never change. */
const ONLY_ROW = 'partition';

export class SingleRow<V extends Entity> {
  /** @param initial the value as long as no row is stored */
  constructor(
    private readonly table: StringTable<V>,
    private readonly initial: V,
  ) {}

  get value(): V {
    return (this.table.size === 0 ? undefined : this.table.get(ONLY_ROW)) ?? this.initial;
  }

  put(value: V): void {
    this.table.put(ONLY_ROW, value);
  }

  update(changes: Partial<V>): void {
    this.put({ ...this.value, ...changes });
  }
}
