/**
 * Keeps the latest history deletions in the engine's state. A read model that has missed records of the log repeats these
 * deletions, so that it does not keep data that was deleted meanwhile (ADR 125).
 */
import { makeKey, VALUE_TYPES, type HistoryDeletionValue } from '@grevy/protocol';
import { object, type Infer } from '@grevy/protocol/schema';
import { MAX_REMEMBERED_HISTORY_DELETIONS } from '../limits.js';
import { entityCodec } from './entity-codec.js';
import type { SingleRow } from './table/single-row.js';
import type { Table } from './table/table.js';
import type { TableSet } from './table/table-set.js';

const deletionCount = object((field) => ({ count: field.long() }));

export class HistoryDeletions {
  /** The most recent deletions. The table is a ring buffer: once it is full, each new deletion replaces the oldest. */
  readonly #deletions: Table<HistoryDeletionValue>;
  readonly #count: SingleRow<Infer<typeof deletionCount>>;

  constructor(
    tables: TableSet,
    private readonly partitionId: number,
  ) {
    this.#deletions = tables.table('history-deletions', entityCodec(VALUE_TYPES.HISTORY_DELETION.value));
    this.#count = tables.singleRow('history-deletion-count', entityCodec(deletionCount), { count: 0 });
  }

  add(deletion: HistoryDeletionValue): void {
    const { count } = this.#count.value;
    this.#deletions.put(makeKey(this.partitionId, count % MAX_REMEMBERED_HISTORY_DELETIONS), deletion);
    this.#count.put({ count: count + 1 });
  }

  /** Yields the remembered deletions, in no particular order. */
  *all(): Generator<HistoryDeletionValue, void, undefined> {
    for (const [, deletion] of this.#deletions.entries()) yield deletion;
  }
}
