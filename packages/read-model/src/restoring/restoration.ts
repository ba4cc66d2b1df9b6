/**
 * Helps the entities to make their rows agree with the engine's state when records are missing. Whatever is running gets its rows,
 * and whatever has ended unseen is ended now.
 *
 * Invariant: restoring may be interrupted and started again, because it sets values and never adds to them.
 */
import { type IntentOf, makeKey, MAX_KEY_COUNTER, type ValueType } from '@grevy/protocol';
import { MAX_UNWRITTEN_ROWS } from '../limits.js';
import type { ProjectedEvent } from '../projection/projected-event.js';
import type { Tables } from '../projection/tables.js';
import type { RunningState, StateEntry } from './running-state.js';

/** The part of a `Projection` that restoring needs. */
interface RowWriter {
  readonly tables: Tables;
  readonly partitionId: number;
  readonly unwritten: number;
  write(): unknown;
}

export class Restoration {
  /** @param nowMs the end of whatever has ended unseen, and the start of whatever has no known start */
  constructor(
    private readonly writer: RowWriter,
    readonly running: RunningState,
    readonly nowMs: number,
  ) {}

  get tables(): Tables {
    return this.writer.tables;
  }

  get partitionId(): number {
    return this.writer.partitionId;
  }

  /** Restores each entry of the state, and writes whenever enough rows are waiting. @returns the keys of the entries */
  each<Entry extends { readonly key: number }>(
    entries: Iterable<Entry>,
    restoreEntry: (entry: Entry) => void,
  ): ReadonlySet<number> {
    const keys = new Set<number>();
    for (const entry of entries) {
      keys.add(entry.key);
      restoreEntry(entry);
      if (this.writer.unwritten >= MAX_UNWRITTEN_ROWS) this.writer.write();
    }
    return keys;
  }

  /** The keys of the partition's rows that are open, although the engine no longer has them. */
  endedUnseen(table: string, isOpen: string, living: ReadonlySet<number>): readonly number[] {
    this.writer.write();
    return this.tables.database
      .prepare<{ key: number }>(`SELECT key FROM ${table} WHERE ${isOpen} AND key BETWEEN ? AND ?`)
      .all(makeKey(this.partitionId, 0), makeKey(this.partitionId, MAX_KEY_COUNTER))
      .map(({ key }) => key)
      .filter((key) => !living.has(key));
  }

  /** Makes up the event that the projection has missed. */
  eventOf<V extends ValueType>(
    { key, value }: StateEntry<V>,
    intent: IntentOf<V>,
    timestamp = this.nowMs,
  ): ProjectedEvent<V> {
    return { key, value, intent, timestamp, position: this.running.position, partitionId: this.partitionId };
  }
}
