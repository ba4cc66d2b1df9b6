/**
 * Records which keys of a table are stored in the checkpoint, as one bitmap for each page of keys. This lets the table evict
 * pages from memory, and saves a lookup in the checkpoint for a key that does not exist.
 */
import {
  bytesOfNumbers,
  NOTHING_STORED,
  numbersOfBytes,
  requireEntry,
  type IndexPart,
  type PartChanges,
  type PartReader,
} from './index-part.js';
import type { SlotSet } from './slot-set.js';
import type { TableChange } from './table-change.js';

/** The key of the checkpoint entry that holds the number of entities and the list of page numbers. */
const SUMMARY_KEY = 'summary';

/** The storage that lets a table evict its pages from memory. */
export interface PageStorage<S> {
  /** The numbers of the pages that have entities in the checkpoint. */
  readonly numbers: ReadonlySet<number>;
  /** The number of entities in the checkpoint. The table sets it when a checkpoint begins. */
  entityCount: number;
  readInto(pageNumber: number, slots: SlotSet<S>): void;
  /** Records which slots of a page hold entities in the checkpoint that is being written. */
  written(pageNumber: number, slots: SlotSet<S>): void;
}

export class StoredPages implements IndexPart, PageStorage<number> {
  readonly hotBytes = 0;
  readonly numbers = new Set<number>();
  entityCount = 0;
  /**
   * The offset that is added to a page's number to get the page's key in the checkpoint. Page numbers are relative to this
   * partition's first key, so they are negative for keys from a partition with a lower ID.
   */
  readonly #firstKey: number;
  readonly #pageSize: number;
  #read = NOTHING_STORED;
  #changes: TableChange<number>[] | undefined;

  constructor(partitionBase: number, pageSize: number) {
    this.#pageSize = pageSize;
    this.#firstKey = Math.ceil(partitionBase / pageSize);
  }

  readInto(pageNumber: number, slots: SlotSet<number>): void {
    requireEntry(this.#read, this.#firstKey + pageNumber).forEach((byte, index) => {
      for (let bit = 0; byte >> bit !== 0; bit++) if (((byte >> bit) & 1) === 1) slots.add(index * 8 + bit);
    });
  }

  written(pageNumber: number, slots: SlotSet<number>): void {
    if (this.#changes === undefined) return;
    const key = this.#firstKey + pageNumber;
    if (slots.size === 0) {
      this.numbers.delete(pageNumber);
      this.#changes.push({ key, bytes: undefined });
      return;
    }
    const bytes = new Uint8Array(this.#pageSize / 8);
    for (const slot of slots) bytes[slot >> 3] = (bytes[slot >> 3] ?? 0) | (1 << (slot & 7));
    this.numbers.add(pageNumber);
    this.#changes.push({ key, bytes });
  }

  attach(read: PartReader): void {
    this.#read = read;
  }

  restore(): void {
    const summary = numbersOfBytes(requireEntry(this.#read, SUMMARY_KEY));
    this.entityCount = summary[0] ?? 0;
    for (const number of summary.subarray(1)) this.numbers.add(number);
  }

  beginCheckpoint(): PartChanges {
    this.#changes = [];
    return this.#changesOf(this.#changes);
  }

  /**
   * Discards the changes that were collected for the checkpoint. They are not needed even if it has failed, because the table
   * then writes the same pages again.
   */
  endCheckpoint(): void {
    this.#changes = undefined;
  }

  /** Evicts nothing, because the table drops its pages itself. */
  evict(): Iterable<number> {
    return [];
  }

  /**
   * Yields the changed pages and then the summary entry. The generator runs lazily, so `changes` is read only after the table has
   * added its pages to it.
   */
  *#changesOf(changes: readonly TableChange<number>[]): PartChanges {
    yield* changes;
    if (changes.length > 0)
      yield { key: SUMMARY_KEY, bytes: bytesOfNumbers([this.entityCount, ...this.numbers]) };
  }
}
