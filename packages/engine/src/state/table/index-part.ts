/**
 * An index part is a structure that is derived from a table's entities. Checkpoints store it with them, so that it need not be
 * rebuilt at a start or be held in memory completely (ADR 4).
 */
import { InvariantError } from '../../failure.js';
import type { TableChange } from './table-change.js';

/** Reads an entry of one part from the newest checkpoint; undefined when there is none. */
export type PartReader = (key: number | string) => Uint8Array | undefined;

export type PartChanges = Iterator<TableChange<number | string>, void, undefined>;

export interface IndexPart {
  /** An estimate of the memory that eviction could free in this part, in bytes. */
  readonly hotBytes: number;
  /**
   * Connects the part to the checkpoint. It is called once, before any other method; a part that is never attached stays in
   * memory.
   */
  attach(read: PartReader): void;
  /**
   * Restores the index part from the newest checkpoint, which must contain it. Only the entries that are needed to locate the
   * remaining entries are read at this point.
   */
  restore(): void;
  /**
   * Freezes and returns the index part's changes since the last checkpoint. The caller reads them after it has read the changes
   * of the table's entities.
   */
  beginCheckpoint(): PartChanges;
  /** Ends the checkpoint. If it has failed, the changes that `beginCheckpoint` had set aside for it count as unsaved again. */
  endCheckpoint(succeeded: boolean): void;
  /** Drops unused entries from memory, like `StoredTable.evict`. */
  evict(epoch: number): Iterable<number>;
}

export const NOTHING_STORED: PartReader = () => undefined;

/** Returns a copy of the numbers as the bytes of a Float64Array. */
export function bytesOfNumbers(numbers: ArrayLike<number>): Uint8Array {
  return new Uint8Array(new Float64Array(numbers).buffer);
}

export function numbersOfBytes(bytes: Uint8Array): Float64Array {
  // Copy the bytes, because a Float64Array needs an aligned buffer, and the view may start at any offset.
  return new Float64Array(new Uint8Array(bytes).buffer);
}

/** Reads an entry that the checkpoint must have, and throws if it is missing. */
export function requireEntry(read: PartReader, key: number | string): Uint8Array {
  const bytes = read(key);
  if (bytes === undefined) throw new InvariantError(`The checkpoint lacks entry ${key} of an index`);
  return bytes;
}
