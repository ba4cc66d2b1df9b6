/** Collects the values that variables had before they were overwritten, and inserts them together. */
import { CHARACTERS_PER_ROW } from '../../limits.js';
import { Insertion } from '../../storage/insertion.js';
import type { Database } from '../../storage/sqlite.js';
import type { FormerValueRow, VariableRow } from './row.js';

export class FormerValues {
  readonly #insertion: Insertion<FormerValueRow>;
  #rows: FormerValueRow[] = [];
  #characters = 0;

  constructor(database: Database) {
    this.#insertion = new Insertion<FormerValueRow>(database, {
      table: 'formerValues',
      columns: ['variable', 'since', 'changedMs', 'value', 'isTruncated', 'actor', 'job', 'writer'],
    });
  }

  /** A long text counts as several rows, so that large values are written before they fill the memory. */
  get unwritten(): number {
    return this.#rows.length + Math.floor(this.#characters / CHARACTERS_PER_ROW);
  }

  /** Keeps the current value of a variable that is about to change. */
  add({ key: variable, since, changedMs, value, isTruncated, actor, job, writer }: VariableRow): void {
    this.#rows.push({ variable, since, changedMs, value, isTruncated, actor, job, writer });
    this.#characters += value.length;
  }

  write(): void {
    this.#insertion.run(this.#rows);
  }

  written(): void {
    [this.#rows, this.#characters] = [[], 0];
  }
}
