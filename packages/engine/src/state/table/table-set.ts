/** The whole state of one partition: its named tables, their journal, their checkpoints. */

import type { ColdReader } from './cold-reader.js';
import { Progress } from './progress.js';
import { StoredIndexes } from './stored-indexes.js';
import type { StoredTable } from './stored-table.js';
import type { TableChanges } from './table-change.js';
import { InvariantError } from '../../failure.js';
import type { TableName } from '../table-scopes.js';
import { SingleRow } from './single-row.js';
import { StringTable } from './string-table.js';
import type { Entity, TableCodec } from './table-codec.js';
import type { TableContext } from './table-context.js';
import type { TableIndex } from './table-index.js';
import { Table } from './table.js';
import { UndoJournal } from './undo-journal.js';

export interface TableSetOptions {
  /** The key just below the first key of the partition: `partition * 2^45`. */
  readonly partitionBase: number;
  /** Whether changes are collected for checkpoints, which storing and evicting require. Default: false. */
  readonly tracksChanges?: boolean;
  /**
   * Reads entries that were evicted from memory back from the checkpoint. Without a reader, nothing is evicted, and checkpoints
   * do not store indexes.
   */
  readonly coldReader?: ColdReader;
  /** The approximate memory that entities and indexes may use before they are evicted (ADR 4). Default: no limit. */
  readonly budgetBytes?: number | undefined;
  /** Called every few milliseconds while commands read the state or evaluate expressions. */
  readonly onProgress?: (() => void) | undefined;
}

/**
 * All tables of one partition.
 *
 * To write a checkpoint, call `beginCheckpoint`, then `nextChanges` until it returns undefined, then `endCheckpoint`. All three
 * are called between batches; any number of batches may run in between.
 */
export class TableSet {
  readonly journal = new UndoJournal();
  readonly progress: Progress;
  /** The memory budget in bytes. It is infinite if nothing can be evicted. */
  readonly budgetBytes: number;
  readonly #context: TableContext & { epoch: number };
  readonly #tables = new Map<string, StoredTable>();
  /** The tables that still have frozen changes to write. It is `undefined` while no checkpoint is being written. */
  #unwritten: StoredTable[] | undefined;
  readonly #indexes: StoredIndexes | undefined;
  #keepsLoaded = true;
  #hasUnstoredIndexes = false;

  constructor(options: TableSetOptions) {
    this.progress = new Progress(options.onProgress);
    this.#context = {
      journal: this.journal,
      progress: this.progress,
      partitionBase: options.partitionBase,
      tracksChanges: options.tracksChanges ?? false,
      coldReader: options.coldReader,
      epoch: 0,
    };
    this.#indexes = options.coldReader && new StoredIndexes(options.coldReader);
    this.budgetBytes = options.coldReader === undefined ? Infinity : (options.budgetBytes ?? Infinity);
  }

  /** Adds a table with numeric keys. The name is stored in checkpoints, so it must never change. */
  table<V extends Entity>(
    name: TableName,
    codec: TableCodec<V>,
    indexes: readonly TableIndex<V>[] = [],
  ): Table<V> {
    return this.#register(new Table(this.#context, name, codec, indexes));
  }

  /** Adds a table with string keys. The name is stored in checkpoints, so it must never change. */
  stringTable<V extends Entity>(name: TableName, codec: TableCodec<V>): StringTable<V> {
    return this.#register(new StringTable(this.#context, name, codec));
  }

  /** Adds a table with a single row, which has the value `initial` until it is written. */
  singleRow<V extends Entity>(name: TableName, codec: TableCodec<V>, initial: V): SingleRow<V> {
    return new SingleRow(this.stringTable(name, codec), initial);
  }

  /** An estimate of the memory that entities and indexes use, excluding evicted ones. */
  get hotBytes(): number {
    let bytes = this.#indexes?.hotBytes ?? 0;
    for (const table of this.#tables.values()) bytes += table.hotBytes;
    return bytes;
  }

  areEmptyExcept(ignoredNames: ReadonlySet<string>): boolean {
    return [...this.#tables.values()].every(({ name, size }) => size === 0 || ignoredNames.has(name));
  }

  clearAllExcept(keptNames: ReadonlySet<string>): void {
    for (const table of this.#tables.values()) if (!keptNames.has(table.name)) table.clear();
  }

  /** Freezes the changes of all tables. @throws InvariantError inside a batch or during a checkpoint. */
  beginCheckpoint(): void {
    if (!this.journal.isEmpty) throw new InvariantError('A checkpoint cannot begin inside a batch');
    if (this.#unwritten !== undefined) throw new InvariantError('A checkpoint is already being written');
    for (const table of this.#tables.values()) table.beginCheckpoint();
    this.#indexes?.beginCheckpoint();
    this.#unwritten = [...this.#tables.values()];
    this.#context.epoch++;
  }

  /** Returns the next frozen changes, up to one of the limits, or `undefined` when none are left. */
  nextChanges(maxEntries: number, maxBytes = Infinity): TableChanges | undefined {
    if (this.#unwritten === undefined) throw new InvariantError('No checkpoint is being written');
    for (let table = this.#unwritten[0]; table !== undefined; table = this.#unwritten[0]) {
      const changes = table.nextChanges(maxEntries, maxBytes);
      if (changes.length > 0) return { table: table.name, changes };
      this.#unwritten.shift();
    }
    return this.#indexes?.nextChanges(maxEntries, maxBytes);
  }

  /** Ends the checkpoint: `succeeded` when the store holds it durably. */
  endCheckpoint(succeeded: boolean): void {
    if (this.#unwritten === undefined) throw new InvariantError('No checkpoint is being written');
    for (const table of this.#tables.values()) table.endCheckpoint(succeeded);
    this.#indexes?.endCheckpoint(succeeded);
    if (succeeded) this.#hasUnstoredIndexes = false;
    this.#unwritten = undefined;
  }

  /**
   * Restores the state from the newest checkpoint, including its indexes if this version can use them.
   * @param storedTables the tables of that checkpoint
   * @returns the tables whose entities have to be loaded, which is all of them if the indexes have to be rebuilt
   */
  restore(storedTables: readonly string[]): readonly string[] {
    this.#hasUnstoredIndexes = this.#indexes?.restore() !== true;
    if (this.#hasUnstoredIndexes) return storedTables;
    for (const table of this.#tables.values()) table.restore();
    return storedTables.filter((name) => (this.#tables.get(name)?.indexParts.length ?? 0) === 0);
  }

  /** Whether the indexes were rebuilt from the entities, so that the next checkpoint has to replace all stored indexes. */
  get hasUnstoredIndexes(): boolean {
    return this.#hasUnstoredIndexes;
  }

  /**
   * Loads one entity from a checkpoint during recovery. Once half of the memory budget is used, further entities are not kept in
   * memory.
   */
  load(tableName: string, key: number | string, bytes: Uint8Array): void {
    const table = this.#tables.get(tableName);
    if (table === undefined) throw new InvariantError(`The checkpoint has an unknown table '${tableName}'`);
    this.#keepsLoaded &&= this.#hasCapacity;
    table.load(key, bytes, this.#keepsLoaded);
  }

  /**
   * Evicts entries from memory, least recently used first, until half of the memory budget is free. Only entries that the newest
   * checkpoint stores are evicted. Each step of the generator yields how many entries it has evicted, and the engine may process
   * commands between steps.
   */
  *evict(): Generator<number, void, undefined> {
    const { epoch } = this.#context;
    if (this.#hasCapacity) return;
    for (const unusedSince of [epoch - 1, epoch, Infinity]) {
      for (const holder of [...this.#tables.values(), ...(this.#indexes?.parts ?? [])]) {
        for (const count of holder.evict(unusedSince)) {
          yield count;
          if (this.#hasCapacity) return;
        }
      }
    }
  }

  get #hasCapacity(): boolean {
    return this.hotBytes < this.budgetBytes / 2;
  }

  /** Every entity as bytes, by table and key in ascending order: equal states give equal dumps. */
  dump(): Map<string, Map<number | string, Uint8Array>> {
    const dump = new Map<string, Map<number | string, Uint8Array>>();
    for (const table of this.#tables.values()) dump.set(table.name, table.dump());
    return dump;
  }

  #register<T extends StoredTable>(table: T): T {
    if (this.#tables.has(table.name)) throw new InvariantError(`There are two tables '${table.name}'`);
    this.#tables.set(table.name, table);
    this.#indexes?.add(table.name, table.indexParts);
    return table;
  }
}
