/** How often each instance has taken each sequence flow, with the totals of the definitions. */
import { CounterTable } from '../storage/counter-table.js';
import { Insertion } from '../storage/insertion.js';
import type { Database, Statement } from '../storage/sqlite.js';

export class TakenFlows {
  readonly #taken = new Map<string, { instance: number; element: number; taken: number; since: number }>();
  readonly #add: Insertion;
  readonly #stored: Statement;
  readonly #totals: CounterTable<[number]>;

  constructor(database: Database) {
    this.#add = new Insertion(
      database,
      'takenFlows',
      ['instance', 'element', 'taken', 'since'],
      'ON CONFLICT (instance, element) DO UPDATE SET taken = taken + excluded.taken',
    );
    this.#stored = database.prepare('SELECT element, taken FROM takenFlows WHERE instance = ?');
    this.#totals = new CounterTable<[number]>(database, 'flowCounts', ['element']);
  }

  add(instance: number, element: number, position: number): void {
    this.#totals.add(1, element);
    const text = `${instance}/${element}`;
    const known = this.#taken.get(text);
    if (known === undefined) this.#taken.set(text, { instance, element, taken: 1, since: position });
    else known.taken += 1;
  }

  /** Takes what a process instance has stored from the totals. */
  forget(instance: number): void {
    for (const { element, taken } of this.#stored.all(instance)) {
      this.#totals.add(-Number(taken), Number(element));
    }
  }

  write(): void {
    const rows = [...this.#taken.values()];
    this.#add.run(rows.map(({ instance, element, taken, since }) => [instance, element, taken, since]));
    this.#totals.write();
  }

  written(): void {
    this.#taken.clear();
    this.#totals.written();
  }
}
