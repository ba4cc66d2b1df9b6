/**
 * One pass of the scrub over a file that is being written (ADR 267). Pages have no checksums, but an index is a second copy of its
 * columns. SQLite's own check is one transaction, during which the write-ahead log would fill the disk, so a pass takes short steps.
 *
 * Looking each row up in each index would read a large file many times over. A table therefore has three phases:
 *  1. `rows`: the table is read, and adds to the sums of its buckets (`bucket-sums.ts`).
 *  2. `index`: each index is read, and subtracts from them.
 *  3. `lookups`: the rows of the buckets that differ are looked up in every index.
 *
 * The table of value blocks has no index. In its third phase, each step compares the documents of one block with their pages.
 *
 * Invariant: only a lookup reports damage. Writes between the steps, and outdated sums, cost time but cause no false report.
 */
import type { Work } from '@grevy/runtime';
import { KEYS_PER_SCRUB_BUCKET } from '../limits.js';
import type { Database } from '../storage/sqlite.js';
import { inSnapshot } from '../storage/transaction.js';
import { checkNextBlock } from '../storage/variables/document-check.js';
import { BLOCK_TABLE } from '../storage/variables/tables.js';
import { BucketSums } from './bucket-sums.js';
import { IndexScan } from './index-scan.js';
import type { Place } from './places.js';
import { TableScan } from './table-scan.js';

/**
 * The progress of a scrub, which checks the database for damage, table by table in name order. This object is stored on disk; see
 * docs/contributing/stored-formats.md.
 */
interface Position {
  readonly table: string;
  readonly phase: 'rows' | 'index' | 'lookups' | 'done';
  readonly index?: string;
  readonly after: Place;
}

type StoredPosition = Position & { readonly sums: ReturnType<BucketSums['toJSON']> };

const BEGINNING: StoredPosition = { table: '', phase: 'done', after: [], sums: [] };

export class ScrubPass {
  #at: Position;
  #sums: BucketSums;
  #rows: TableScan | undefined;
  #entries: IndexScan | undefined;
  /**
   * The key ranges (buckets) in which the table and its indexes differ, and that have yet to be checked row by row. Each is given
   * by its first key, in descending order.
   */
  #differing: number[] | undefined;

  /**
   * Begins or resumes a pass.
   * @param position the position at which an earlier pass over the same file with the same schema has stopped
   */
  constructor(
    private readonly database: Database,
    position?: string,
  ) {
    const { sums, ...at } = position === undefined ? BEGINNING : (JSON.parse(position) as StoredPosition);
    this.#at = at;
    this.#sums = new BucketSums(sums);
  }

  get position(): string {
    return JSON.stringify({ ...this.#at, sums: this.#sums });
  }

  /**
   * Runs one step of the pass.
   * @returns the work done, or undefined after the last table
   * @throws {Error} an error that `isDamage` recognizes, if the file is damaged
   */
  step(): Work | undefined {
    return inSnapshot(this.database, () => {
      if (this.#at.phase === 'done' && !this.#beginNextTable()) return undefined;
      const rows = (this.#rows ??= new TableScan(this.database, this.#at.table));
      if (this.#at.phase === 'rows') return this.#readRows(rows);
      if (this.#at.phase === 'index') return this.#readIndex(rows);
      return rows.table === BLOCK_TABLE ? this.#lookUpDocuments() : this.#lookUp(rows);
    });
  }

  #beginNextTable(): boolean {
    const next = this.database
      .prepare<{ name: string }>(
        "SELECT name FROM sqlite_master WHERE type = 'table' AND name > ? ORDER BY name",
      )
      .get(this.#at.table);
    if (next === undefined) return false;
    this.#at = { table: next.name, phase: 'rows', after: [] };
    [this.#sums, this.#rows, this.#differing] = [new BucketSums([]), undefined, undefined];
    return true;
  }

  #readRows(rows: TableScan): Work {
    const looksUp = !rows.hasBuckets && rows.indexes.length > 0;
    const { count, bytes, entries, last } = rows.read(this.#at.after, looksUp);
    for (const joined of entries) this.#sums.add(joined, 1);
    if (last === undefined) this.#beginIndex(looksUp ? undefined : indexAfter(rows, ''));
    else this.#at = { ...this.#at, after: last };
    return { [looksUp ? 'rows' : 'scannedRows']: count, scannedBytes: bytes };
  }

  #beginIndex(index: string | undefined): void {
    const { table } = this.#at;
    this.#at =
      index === undefined
        ? { table, phase: 'lookups', after: [] }
        : { table, phase: 'index', index, after: [] };
    this.#entries = undefined;
  }

  #readIndex(rows: TableScan): Work {
    const index = rows.indexes.find(({ name }) => name === this.#at.index);
    if (index === undefined) throw new Error(`The index ${this.#at.index} is missing.`);
    this.#entries ??= new IndexScan(this.database, rows.table, rows.key, index);
    const { count, joined, last } = this.#entries.read(this.#at.after);
    if (joined !== null) this.#sums.add(joined, -1);
    if (last === undefined) this.#beginIndex(indexAfter(rows, index.name));
    else this.#at = { ...this.#at, after: last };
    return { indexEntries: count };
  }

  #lookUp(rows: TableScan): Work {
    const differing = (this.#differing ??= this.#sums.differing);
    const reached = Number(this.#at.after[0] ?? -Infinity);
    while ((differing.at(-1) ?? Infinity) + KEYS_PER_SCRUB_BUCKET <= reached) differing.pop();
    const firstKey = differing.at(-1);
    // The read has no upper key bound, so it may run past the key range that is being checked. With a bound, a key that damage
    // has made too high would end the read early.
    const read =
      firstKey === undefined
        ? undefined
        : rows.read(firstKey > reached ? [firstKey - 1] : this.#at.after, true);
    this.#at = read?.last === undefined ? { ...this.#at, phase: 'done' } : { ...this.#at, after: read.last };
    return { rows: read?.count ?? 0, scannedBytes: read?.bytes ?? 0 };
  }

  #lookUpDocuments(): Work {
    const checked = checkNextBlock(this.database, Number(this.#at.after[0] ?? -Infinity));
    this.#at =
      checked === undefined ? { ...this.#at, phase: 'done' } : { ...this.#at, after: [checked.lastKey] };
    return checked?.work ?? {};
  }
}

function indexAfter({ indexes }: TableScan, previous: string): string | undefined {
  return indexes
    .map(({ name }) => name)
    .sort()
    .find((name) => name > previous);
}
