/**
 * The indexes of all tables as checkpoints keep them: a table of its own for each part, and one entry that lists these (ADR 4).
 *
 * Invariant: a checkpoint that has this entry has indexes that agree with its entities.
 */
import { decodeUtf8, utf8Bytes } from '@grevy/protocol';
import type { ColdReader } from './cold-reader.js';
import type { IndexPart, PartChanges } from './index-part.js';
import type { TableChange, TableChanges } from './table-change.js';

/**
 * Raise it when an index of a released table changes its meaning, its place among those of the table, or its stored form. The next
 * start then builds all indexes anew. New tables, and more or fewer indexes of a table, are noticed without it.
 */
const INDEX_VERSION = 2;

/** The store knows tables of indexes by this first character. */
const LAYOUT_TABLE = '#';
const LAYOUT_KEY = 0;

interface Layout {
  readonly version: number;
  /** By the name of the table. */
  readonly partCounts: Readonly<Record<string, number>>;
  /** The parts that have entries. */
  readonly usedParts: readonly string[];
}

export class StoredIndexes {
  readonly #read: ColdReader;
  readonly #parts = new Map<string, IndexPart>();
  readonly #partCounts: Record<string, number> = {};
  readonly #usedParts = new Set<string>();
  /** The frozen changes that have not all been given, the layout last. */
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

  /** @returns false if the newest checkpoint has no indexes, or those of another version */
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
