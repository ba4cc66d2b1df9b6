/**
 * Stores the indexes of all tables in checkpoints: one table for each index part, and a layout entry that lists them (ADR 4).
 *
 * Invariant: a checkpoint that has the layout entry has indexes that agree with its entities.
 */
import { decodeUtf8, utf8Bytes } from '@grevy/protocol';
import type { ColdReader } from './cold-reader.js';
import type { IndexPart, PartChanges } from './index-part.js';
import type { TableChange, TableChanges } from './table-change.js';

/**
 * Raise this version when an index of a released table changes its meaning, its position in the table's list, or its stored form.
 * The next start then rebuilds all indexes. New tables, and added or removed indexes, are detected without it.
 */
const INDEX_VERSION = 2;

/**
 * The name of the table that lists the stored index parts. The names of all index tables begin with this character, by which the
 * store recognizes them.
 */
const LAYOUT_TABLE = '#';
const LAYOUT_KEY = 0;

interface Layout {
  readonly version: number;
  /** The number of index parts, by table name. */
  readonly partCounts: Readonly<Record<string, number>>;
  /** The names of the index parts that are not empty. */
  readonly usedParts: readonly string[];
}

export class StoredIndexes {
  readonly #read: ColdReader;
  readonly #parts = new Map<string, IndexPart>();
  readonly #partCounts: Record<string, number> = {};
  readonly #usedParts = new Set<string>();
  /**
   * The index changes of the running checkpoint that `nextChanges` has not fully returned yet. The layout entry, which lists the
   * index parts, comes last.
   */
  #unwritten: { readonly table: string; readonly changes: PartChanges }[] = [];

  constructor(read: ColdReader) {
    this.#read = read;
  }

  get hotBytes(): number {
    let bytes = 0;
    for (const part of this.#parts.values()) bytes += part.hotBytes;
    return bytes;
  }

  get parts(): Iterable<IndexPart> {
    return this.#parts.values();
  }

  add(table: string, parts: readonly IndexPart[]): void {
    this.#partCounts[table] = parts.length;
    parts.forEach((part, index) => {
      const name = `${LAYOUT_TABLE}${table}/${index}`;
      part.attach((key) => this.#read(name, key));
      this.#parts.set(name, part);
    });
  }

  /**
   * Restores the indexes from the newest checkpoint.
   * @returns false if that checkpoint has no indexes, or indexes of another version
   */
  restore(): boolean {
    const bytes = this.#read(LAYOUT_TABLE, LAYOUT_KEY);
    if (bytes === undefined) return false;
    const { version, partCounts, usedParts } = JSON.parse(decodeUtf8(bytes) ?? '') as Layout;
    if (version !== INDEX_VERSION) return false;
    if (Object.entries(partCounts).some(([table, count]) => this.#partCounts[table] !== count)) return false;
    for (const name of usedParts) {
      this.#parts.get(name)?.restore();
      this.#usedParts.add(name);
    }
    return true;
  }

  beginCheckpoint(): void {
    this.#unwritten = [...this.#parts].map(([table, part]) => ({ table, changes: part.beginCheckpoint() }));
    this.#unwritten.push({ table: LAYOUT_TABLE, changes: this.#layoutChanges() });
  }

  nextChanges(maxEntries: number, maxBytes: number): TableChanges | undefined {
    for (let part = this.#unwritten[0]; part !== undefined; part = this.#unwritten[0]) {
      const changes: TableChange<number | string>[] = [];
      for (let bytes = 0; changes.length < maxEntries && bytes < maxBytes;) {
        const next = part.changes.next();
        if (next.done === true) break;
        changes.push(next.value);
        bytes += next.value.bytes?.length ?? 0;
      }
      if (changes.length > 0) {
        this.#usedParts.add(part.table);
        return { table: part.table, changes };
      }
      this.#unwritten.shift();
    }
    return undefined;
  }

  endCheckpoint(succeeded: boolean): void {
    for (const part of this.#parts.values()) part.endCheckpoint(succeeded);
    this.#unwritten = [];
  }

  *#layoutChanges(): PartChanges {
    const usedParts = [...this.#usedParts];
    const layout: Layout = { version: INDEX_VERSION, partCounts: this.#partCounts, usedParts };
    yield { key: LAYOUT_KEY, bytes: utf8Bytes(JSON.stringify(layout)) };
  }
}
