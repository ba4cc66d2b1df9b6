/**
 * Keeps the latest history deletions in the engine's state. A read model that has missed records of the log repeats these
 * deletions, so that it does not keep data that was deleted meanwhile (ADR 125).
 */
import { makeKey, VALUE_TYPES, type HistoryDeletionValue } from '@grevy/protocol';
import { object, type Infer } from '@grevy/protocol/schema';
import { MAX_REMEMBERED_HISTORY_DELETIONS } from '../limits.js';
import { entityCodec } from './entity-codec.js';
import type { StringTable } from './table/string-table.js';
import type { Table } from './table/table.js';
import type { TableSet } from './table/table-set.js';

const deletionCount = object((field) => ({ count: field.long() }));

const ONLY_ROW = 'partition';

export class HistoryDeletions {
  /** The most recent deletions. The table is a ring buffer: once it is full, each new deletion replaces the oldest. */
  readonly #deletions: Table<HistoryDeletionValue>;
  readonly #count: StringTable<Infer<typeof deletionCount>>;

  constructor(
    tables: TableSet,
    private readonly partitionId: number,
  ) {
    this.#deletions = tables.table('history-deletions', entityCodec(VALUE_TYPES.HISTORY_DELETION.value));
    this.#count = tables.stringTable('history-deletion-count', entityCodec(deletionCount));
  }

  add(deletion: HistoryDeletionValue): void {
    const count = this.#count.get(ONLY_ROW)?.count ?? 0;
    this.#deletions.put(makeKey(this.partitionId, count % MAX_REMEMBERED_HISTORY_DELETIONS), deletion);
    this.#count.put(ONLY_ROW, { count: count + 1 });
  }

  /** Yields the remembered deletions, in no particular order. */
  *all(): Generator<HistoryDeletionValue, void, undefined> {
    for (const [, deletion] of this.#deletions.entries()) yield deletion;
  }
}
