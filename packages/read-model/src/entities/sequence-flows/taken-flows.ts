/** Counts how often each process instance has taken each sequence flow, and keeps the totals of the definitions. */
import { IN_INSTANCES } from '../../retention/table-rule.js';
import { CounterTable } from '../../storage/counter-table.js';
import { Insertion } from '../../storage/insertion.js';
import type { Database, Statement } from '../../storage/sqlite.js';
import type { TakenFlowRow } from './row.js';

/**
 * The lowest `since` position for flows that were taken before an import. All such positions are negative, which marks the flows
 * as imported and sorts them before the flows taken in Grevy.
 */
const FIRST_PAST_POSITION = -(2 ** 32);

export class TakenFlows {
  #taken: TakenFlowRow[] = [];
  readonly #add: Insertion<TakenFlowRow>;
  readonly #stored: Statement<Pick<TakenFlowRow, 'element' | 'taken'>>;
  readonly #since: Statement<Pick<TakenFlowRow, 'since'>>;
  readonly #endOfGaps: Statement<{ position: number | null }>;
  readonly #addAfterGap: Statement;
  readonly #totals: CounterTable<[number]>;

  constructor(database: Database, partitionId: number) {
    this.#add = new Insertion(database, {
      table: 'takenFlows',
      columns: ['instance', 'element', 'taken', 'since'],
      onConflict:
        'ON CONFLICT (instance, element) DO UPDATE SET taken = taken + excluded.taken, since = min(since, excluded.since)',
    });
    this.#stored = database.prepare(
      `SELECT element, sum(taken) AS taken FROM takenFlows WHERE instance ${IN_INSTANCES} GROUP BY element`,
    );
    this.#since = database.prepare('SELECT since FROM takenFlows WHERE instance = ? AND element = ?');
    this.#endOfGaps = database.prepare(
      `SELECT max(untilPosition) AS position FROM historyGaps WHERE partition = ${partitionId}`,
    );
    this.#addAfterGap =
      database.prepare(`INSERT OR IGNORE INTO flowsAfterGaps (instance, element, taken, since)
      SELECT ?1, ?2, ?3, ?4 WHERE NOT EXISTS (SELECT 1 FROM processInstances WHERE key = ?1 AND since > ?5)`);
    this.#totals = new CounterTable<[number]>(database, 'flowCounts', ['element']);
  }

  add(instance: number, element: number, position: number, change: 1 | -1 = 1): void {
    this.#totals.add(change, element);
    this.#taken.push({ instance, element, taken: change, since: position });
  }

  /**
   * Records how often an instance took a sequence flow before it was imported. It does nothing if the database already has that
   * count.
   */
  addPast(instance: number, element: number, count: number, order: number): void {
    if ((this.#since.get(instance, element)?.since ?? 0) < 0) return;
    this.#totals.add(count, element);
    this.#taken.push({ instance, element, taken: count, since: FIRST_PAST_POSITION + order });
  }

  /** Subtracts the stored flows of process instances from the totals. @param instances a JSON list of keys */
  forget(instances: string): void {
    for (const { element, taken } of this.#stored.all(instances)) {
      this.#totals.add(-taken, element);
    }
  }

  unwrittenInstances(): number[] {
    return this.#taken.map(({ instance }) => instance);
  }

  write(): void {
    this.#add.run(this.#taken);
    this.#totals.write();
    const endOfGaps = this.#endOfGaps.get()?.position ?? null;
    if (endOfGaps === null) return;
    for (const { instance, element, taken, since } of this.#taken)
      this.#addAfterGap.run(instance, element, taken, since, endOfGaps);
  }

  written(): void {
    this.#taken = [];
    this.#totals.written();
  }
}
