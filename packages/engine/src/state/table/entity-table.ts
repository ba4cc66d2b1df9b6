/**
 * What tables of numeric and of string keys have in common: values in pages, undo, checkpoints, eviction.
 *
 * Invariants
 *  1. Values are immutable. A change replaces the value, so a reference kept for undo or for a checkpoint
 *     stays what it was.
 *  2. Every change goes through `#apply`, which keeps size, dirtiness, frozen values and indexes in step.
 *  3. A checkpoint contains exactly the values at the moment it began, whatever happens while it is written.
 *  4. A page that is not in memory is empty, or is as the newest checkpoint has it.
 */

import { InvariantError } from '../../failure.js';
import type { IndexPart } from './index-part.js';
import { Page, type Generation, type PageParts } from './page.js';
import type { PageStorage } from './stored-pages.js';
import type { StoredTable } from './stored-table.js';
import type { TableChange } from './table-change.js';
import type { Entity, TableCodec } from './table-codec.js';
import type { TableContext } from './table-context.js';
import type { Undoable } from './undo-journal.js';

/** The estimated heap size of an entity and its slot, without its documents. It is the mean for a waiting instance. */
const ENTITY_BYTES = 350;

/**
 * A JSON document of at least this size counts `LARGE_DOCUMENT_WEIGHT` times against the memory budget, because writing a
 * checkpoint makes two more copies of it: one in the store, and one in a transfer buffer.
 */
const LARGE_DOCUMENT_BYTES = 32 * 1024;
const LARGE_DOCUMENT_WEIGHT = 3;

/** How far back the list of dirty pages is searched for one that has become empty. */
const RECENTLY_LISTED_PAGES = 32;

export abstract class EntityTable<K extends number | string, S extends number | string, V extends Entity>
  implements Undoable, StoredTable
{
  readonly name: string;
  abstract readonly indexParts: readonly IndexPart[];
  readonly #context: TableContext;
  readonly #codec: TableCodec<V>;
  readonly #pages = new Map<number, Page<S, V>>();
  readonly #pageParts: PageParts<S, V>;
  /** Records which keys the checkpoint has. It is undefined for a table whose pages all stay in memory. */
  readonly #storage: PageStorage<S> | undefined;
  #recentPage: Page<S, V> | undefined;
  #keptPage: Page<S, V> | undefined;
  #size = 0;
  #hotBytes = 0;

  readonly #undoKeys: K[] = [];
  readonly #undoValues: (V | undefined)[] = [];
  #undoDepth = 0;

  #generation: Generation = 0;
  readonly #dirtyPages: [Page<S, V>[], Page<S, V>[]] = [[], []];
  /** While a checkpoint is being written, the index of the next changed page to encode for it. Otherwise it is `undefined`. */
  #nextFrozenPage: number | undefined;
  /**
   * While a checkpoint is being written, the changed entities of the current page that have yet to be encoded, in reverse order.
   */
  #frozenEntities: (readonly [K, V | undefined])[] = [];

  protected constructor(
    context: TableContext,
    name: string,
    codec: TableCodec<V>,
    pageParts: PageParts<S, V>,
    storage?: PageStorage<S>,
  ) {
    this.#storage = storage;
    this.#context = context;
    this.name = name;
    this.#codec = codec;
    this.#pageParts = pageParts;
  }

  protected abstract isKey(key: number | string): key is K;
  /** The number of the page that holds `key`. */
  protected abstract pageNumber(key: K): number;
  /** The place of `key` within its page. */
  protected abstract slot(key: K): S;
  /** The inverse of `pageNumber` and `slot`. */
  protected abstract keyAt(pageNumber: number, slot: S): K;
  /** Called after each change; at least one of the two values is present. */
  protected abstract changed(key: K, previous: V | undefined, value: V | undefined): void;

  /** How many entities the table holds, evicted ones included. */
  get size(): number {
    return this.#size;
  }

  get hotBytes(): number {
    return this.#hotBytes;
  }

  get(key: K): V | undefined {
    this.#context.progress.countRead();
    const page = this.#page(this.pageNumber(key));
    return page === undefined ? undefined : this.#read(page, this.slot(key), key);
  }

  /**
   * Returns the entity with this key.
   * @throws InvariantError if there is none
   */
  getOrThrow(key: K): V {
    const value = this.get(key);
    if (value === undefined) throw new InvariantError(`Table '${this.name}' holds nothing under key ${key}`);
    return value;
  }

  has(key: K): boolean {
    const page = this.#page(this.pageNumber(key));
    if (page === undefined) return false;
    const slot = this.slot(key);
    return page.hot.get(slot) !== undefined || page.isEvicted(slot);
  }

  /** Adds an entity under a new key. @throws InvariantError when the key is taken. */
  insert(key: K, value: V): void {
    if (this.has(key)) throw new InvariantError(`Table '${this.name}' already holds key ${key}`);
    this.#change(key, undefined, value);
  }

  /** Adds or replaces an entity. */
  put(key: K, value: V): void {
    const previous = this.get(key);
    if (previous !== value) this.#change(key, previous, value);
  }

  /** Replaces an existing entity by the result of `change`, and returns that result. */
  update(key: K, change: (value: V) => V): V {
    const previous = this.getOrThrow(key);
    const value = change(previous);
    if (previous !== value) this.#change(key, previous, value);
    return value;
  }

  /** Removes an entity and returns it; `undefined` when there was none. */
  delete(key: K): V | undefined {
    const previous = this.get(key);
    if (previous !== undefined) this.#change(key, previous, undefined);
    return previous;
  }

  clear(): void {
    for (const [key, value] of [...this.entries()]) this.#change(key, value, undefined);
  }

  /** All entities, in the order of `keys`; reads evicted ones back. */
  *entries(): Generator<readonly [K, V]> {
    for (const key of this.keys()) yield [key, this.getOrThrow(key)];
  }

  /** Yields all keys without reading evicted entities back. Numeric keys come in ascending order. */
  keys(): Generator<K> {
    return this.keysFromPage(-Infinity);
  }

  protected *keysFromPage(firstNumber: number): Generator<K> {
    for (const number of sortedUnion(this.#pages.keys(), this.#storage?.numbers ?? [])) {
      if (number < firstNumber) continue;
      const page = this.#page(number);
      for (const slot of page === undefined ? [] : sortedUnion(page.hot.keys(), page.stored)) {
        const key = this.keyAt(number, slot);
        if (this.has(key)) yield key;
      }
    }
  }

  dump(): Map<K, Uint8Array> {
    const sorted = [...this.entries()].sort(([left], [right]) => (left < right ? -1 : 1));
    return new Map(sorted.map(([key, value]) => [key, this.#codec.encode(value)]));
  }

  undoLast(): void {
    const depth = --this.#undoDepth;
    const key = this.#undoKeys[depth];
    if (key === undefined) throw new InvariantError(`Table '${this.name}' has nothing to undo`);
    const previous = this.#undoValues[depth];
    this.#undoValues[depth] = undefined;
    this.#apply(key, this.get(key), previous);
  }

  forgetChanges(): void {
    // Clear the undo stack in place, so that it releases its values but keeps its capacity.
    for (let depth = 0; depth < this.#undoDepth; depth++) this.#undoValues[depth] = undefined;
    this.#undoDepth = 0;
  }

  beginCheckpoint(): void {
    if (this.#nextFrozenPage !== undefined) throw new InvariantError('A checkpoint is already being written');
    this.#generation = this.#frozenGeneration;
    this.#nextFrozenPage = 0;
    if (this.#storage !== undefined) this.#storage.entityCount = this.#size;
  }

  nextChanges(maxEntries: number, maxBytes: number): TableChange<K>[] {
    if (this.#nextFrozenPage === undefined) throw new InvariantError('No checkpoint is being written');
    const pages = this.#dirtyPages[this.#frozenGeneration];
    const changes: TableChange<K>[] = [];
    for (let byteCount = 0; changes.length < maxEntries && byteCount < maxBytes;) {
      const entity = this.#frozenEntities.pop();
      if (entity === undefined) {
        const page = pages[this.#nextFrozenPage];
        if (page === undefined) break;
        this.#nextFrozenPage++;
        this.#frozenEntities = this.#takeFrozen(page).reverse();
        continue;
      }
      const [key, value] = entity;
      const bytes = value === undefined ? undefined : this.#codec.encode(value);
      changes.push({ key, bytes });
      byteCount += bytes?.length ?? 0;
    }
    return changes;
  }

  endCheckpoint(succeeded: boolean): void {
    if (this.#nextFrozenPage === undefined) throw new InvariantError('No checkpoint is being written');
    const frozen = this.#frozenGeneration;
    for (const page of this.#dirtyPages[frozen]) {
      if (!succeeded) this.#refreeze(page);
      page.dirty[frozen].clear();
      page.listed[frozen] = false;
      page.encoded = false;
      page.preserved = undefined;
      this.#dropIfEmpty(page);
    }
    this.#dirtyPages[frozen] = [];
    this.#frozenEntities = [];
    this.#nextFrozenPage = undefined;
  }

  restore(): void {
    this.#size = this.#storage?.entityCount ?? 0;
  }

  load(key: number | string, bytes: Uint8Array, keep: boolean): void {
    if (!this.isKey(key)) throw new InvariantError(`Table '${this.name}' has no keys like ${key}`);
    const page = this.#pageOrNew(this.pageNumber(key));
    const slot = this.slot(key);
    const value = this.#codec.decode(bytes);
    page.stored.add(slot);
    // List the page as dirty, because the next checkpoint has to store which keys it contains.
    if (this.#storage !== undefined) this.#list(page, this.#generation);
    if (keep) {
      page.hot.set(slot, value);
      this.#hotBytes += this.#bytesOf(value);
    }
    this.#size++;
    this.changed(key, undefined, value);
  }

  *evict(epoch: number): Generator<number, void, undefined> {
    for (const page of this.#pages.values()) {
      const count = page.lastUse < epoch ? this.#evictPage(page) : 0;
      if (count > 0) yield count;
    }
  }

  #bytesOf(value: V | undefined): number {
    if (value === undefined) return 0;
    const bytes = this.#codec.documentBytes?.(value) ?? 0;
    return ENTITY_BYTES + (bytes < LARGE_DOCUMENT_BYTES ? bytes : bytes * LARGE_DOCUMENT_WEIGHT);
  }

  get #frozenGeneration(): Generation {
    return this.#generation === 0 ? 1 : 0;
  }

  #page(number: number): Page<S, V> | undefined {
    const recent = this.#recentPage;
    if (recent?.number === number) return recent;
    const page = this.#pages.get(number) ?? this.#readPageBack(number);
    if (page !== undefined) this.#recentPage = page;
    return page;
  }

  #readPageBack(number: number): Page<S, V> | undefined {
    if (this.#storage?.numbers.has(number) !== true) return undefined;
    const page = new Page<S, V>(number, this.#pageParts);
    this.#storage.readInto(number, page.stored);
    this.#pages.set(number, page);
    return page;
  }

  #pageOrNew(number: number): Page<S, V> {
    const existing = this.#page(number);
    if (existing !== undefined) return existing;
    const page = new Page<S, V>(number, this.#pageParts);
    this.#pages.set(number, page);
    this.#recentPage = page;
    return page;
  }

  #read(page: Page<S, V>, slot: S, key: K): V | undefined {
    page.lastUse = this.#context.epoch;
    const value = page.hot.get(slot);
    if (value !== undefined) return value;
    return page.isEvicted(slot) ? this.#readBack(page, slot, key) : undefined;
  }

  #readBack(page: Page<S, V>, slot: S, key: K): V {
    const bytes = this.#context.coldReader?.(this.name, key);
    if (bytes === undefined) {
      throw new InvariantError(`The checkpoint lacks key ${key} of table '${this.name}', which was evicted`);
    }
    const value = this.#codec.decode(bytes);
    page.hot.set(slot, value);
    this.#hotBytes += this.#bytesOf(value);
    return value;
  }

  #change(key: K, previous: V | undefined, value: V | undefined): void {
    this.#undoKeys[this.#undoDepth] = key;
    this.#undoValues[this.#undoDepth++] = previous;
    this.#context.journal.record(this, this.#undoDepth === 1);
    this.#apply(key, previous, value);
  }

  #apply(key: K, previous: V | undefined, value: V | undefined): void {
    const page = this.#pageOrNew(this.pageNumber(key));
    const slot = this.slot(key);
    page.lastUse = this.#context.epoch;
    if (this.#context.tracksChanges) this.#markDirty(page, slot, previous, value);
    if (value === undefined) {
      page.hot.delete(slot);
    } else {
      page.hot.set(slot, value);
    }
    if (previous === undefined) this.#size++;
    if (value === undefined) this.#size--;
    this.#hotBytes += this.#bytesOf(value) - this.#bytesOf(previous);
    this.changed(key, previous, value);
    if (value === undefined) this.#dropIfEmpty(page);
    else this.#keepPage(page);
  }

  /**
   * Exempts the page that was last written to from being dropped when it becomes empty, because the next new key will most likely
   * go into it.
   */
  #keepPage(page: Page<S, V>): void {
    const kept = this.#keptPage;
    if (kept === page) return;
    this.#keptPage = page;
    if (kept !== undefined) this.#dropIfEmpty(kept);
  }

  #markDirty(page: Page<S, V>, slot: S, previous: V | undefined, value: V | undefined): void {
    const frozen = page.dirty[this.#frozenGeneration];
    const isFrozen = frozen.size > 0 && frozen.has(slot);
    if (isFrozen && !page.encoded) {
      page.preserved ??= new Map();
      if (!page.preserved.has(slot)) page.preserved.set(slot, previous);
    }
    const dirty = page.dirty[this.#generation];
    if (value === undefined && !isFrozen && !page.stored.has(slot)) {
      // The entity was created and deleted between two checkpoints, so the store needs no change.
      dirty.delete(slot);
      return;
    }
    dirty.add(slot);
    this.#list(page, this.#generation);
  }

  #list(page: Page<S, V>, generation: Generation): void {
    if (page.listed[generation]) return;
    page.listed[generation] = true;
    this.#dirtyPages[generation].push(page);
  }

  /**
   * Removes an empty page from the list of dirty pages. Only the end of the list is searched, because most pages become empty
   * soon after they were listed.
   */
  #unlist(page: Page<S, V>): void {
    const pages = this.#dirtyPages[this.#generation];
    const place = page.listed[this.#generation] ? pages.indexOf(page, -RECENTLY_LISTED_PAGES) : -1;
    if (place >= 0) pages.splice(place, 1);
  }

  #takeFrozen(page: Page<S, V>): (readonly [K, V | undefined])[] {
    const entities: (readonly [K, V | undefined])[] = [];
    for (const slot of page.dirty[this.#frozenGeneration]) {
      const value = page.preserved?.has(slot) === true ? page.preserved.get(slot) : page.hot.get(slot);
      if (value === undefined) {
        page.stored.delete(slot);
      } else {
        page.stored.add(slot);
      }
      entities.push([this.keyAt(page.number, slot), value]);
    }
    this.#storage?.written(page.number, page.stored);
    page.encoded = true;
    page.preserved = undefined;
    return entities;
  }

  #refreeze(page: Page<S, V>): void {
    for (const slot of page.dirty[this.#frozenGeneration]) {
      page.dirty[this.#generation].add(slot);
      // The checkpoint did not complete, so it is unknown whether the store has this entity. Assume that it does, so that a later
      // deletion is written to the store.
      page.stored.add(slot);
    }
    this.#list(page, this.#generation);
  }

  #evictPage(page: Page<S, V>): number {
    let evicted = 0;
    for (const slot of page.hot.keys()) {
      if (page.isDirty(slot)) continue;
      this.#hotBytes -= this.#bytesOf(page.hot.get(slot));
      page.hot.delete(slot);
      evicted++;
    }
    const isUnchanged = !page.listed[0] && !page.listed[1];
    if (isUnchanged && this.#storage?.numbers.has(page.number) === true) this.#drop(page);
    return evicted;
  }

  #dropIfEmpty(page: Page<S, V>): void {
    if (!page.isEmpty || page === this.#keptPage || this.#pages.get(page.number) !== page) return;
    this.#drop(page);
    this.#unlist(page);
  }

  #drop(page: Page<S, V>): void {
    this.#pages.delete(page.number);
    if (this.#recentPage === page) this.#recentPage = undefined;
  }
}

function sortedUnion<T extends number | string>(some: Iterable<T>, others: Iterable<T>): T[] {
  return [...new Set([...some, ...others])].sort((left, right) => (left < right ? -1 : 1));
}
