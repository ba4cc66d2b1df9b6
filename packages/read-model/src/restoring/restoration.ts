/**
 * Helpers that rebuild the read model's rows from the engine's state after a gap in the log. Every entity that is still running
 * gets its rows. An entity that ended during the gap is marked as ended at the current time.
 * Invariant: restoring may be interrupted and started again, because it only sets values and never increments them.
 */
import { type IntentOf, makeKey, MAX_KEY_COUNTER, type ValueType } from '@grevy/protocol';
import { estimatedBytes } from '@grevy/runtime/memory';
import { MAX_UNWRITTEN_ROWS, RESTORING_STEP } from '../limits.js';
import type { ProjectedEvent } from '../projection/projected-event.js';
import type { Tables } from '../projection/tables.js';
import type { RunningState, StateEntries, StateEntry } from './running-state.js';

/** The part of a `Projection` that restoring needs. */
interface RowWriter {
  readonly tables: Tables;
  readonly partitionId: number;
  readonly unwritten: number;
  write(): unknown;
}

export class Restoration {
  #stepBytes = 0;

  /**
   * Creates the helper for one restoration.
   * @param nowMs the end time of entities that ended in the gap, and the start time of entities whose start is unknown
   */
  constructor(
    private readonly writer: RowWriter,
    readonly running: RunningState,
    readonly nowMs: number,
    private readonly yieldThread: () => Promise<void>,
  ) {}

  get tables(): Tables {
    return this.writer.tables;
  }

  get partitionId(): number {
    return this.writer.partitionId;
  }

  /** Restores each entry of the state or the log, in steps. */
  async each<Entry>(entries: Iterable<Entry>, restoreEntry: (entry: Entry) => void): Promise<void> {
    for (const entry of entries) {
      restoreEntry(entry);
      this.#stepBytes += estimatedBytes(entry);
      if (this.#stepBytes >= RESTORING_STEP.bytes || this.writer.unwritten >= MAX_UNWRITTEN_ROWS)
        await this.#endStep();
    }
  }

  /** Restores each entry of the state by projecting the event with this intent that the projection has missed. */
  project<V extends ValueType>(
    entries: Iterable<StateEntry<V>>,
    intent: IntentOf<V>,
    apply: (tables: Tables, event: ProjectedEvent<V>) => void,
  ): Promise<void> {
    return this.each(entries, (entry) => apply(this.tables, this.eventOf(entry, intent)));
  }

  /**
   * Yields the keys of the partition's rows that still show an entity as running, although the engine no longer has that entity.
   */
  async *endedUnseen(
    table: string,
    isOpen: string,
    living: Pick<StateEntries<unknown>, 'has'>,
  ): AsyncGenerator<number> {
    const step = this.tables.database.prepare<{ last: number | null; open: string }>(
      `SELECT max(key) AS last, json_group_array(key) FILTER (WHERE isOpenRow) AS open FROM (
         SELECT key, (${isOpen}) AS isOpenRow FROM ${table} WHERE key > ? AND key <= ?
         ORDER BY key LIMIT ${RESTORING_STEP.rows})`,
    );
    for (let after = makeKey(this.partitionId, 0) - 1; ;) {
      await this.#endStep();
      const { last = null, open = '[]' } = step.get(after, makeKey(this.partitionId, MAX_KEY_COUNTER)) ?? {};
      if (last === null) return;
      yield* (JSON.parse(open) as number[]).filter((key) => !living.has(key));
      after = last;
    }
  }

  /**
   * Writes the restored rows and yields the thread. A replica restores missing history on its partition's thread, which must
   * meanwhile keep following the log.
   */
  async #endStep(): Promise<void> {
    this.#stepBytes = 0;
    this.writer.write();
    await this.yieldThread();
  }

  /** Reconstructs the event that the projection has missed. */
  eventOf<V extends ValueType>(
    { key, value }: StateEntry<V>,
    intent: IntentOf<V>,
    timestamp = this.nowMs,
  ): ProjectedEvent<V> {
    return { key, value, intent, timestamp, position: this.running.position, partitionId: this.partitionId };
  }
}
