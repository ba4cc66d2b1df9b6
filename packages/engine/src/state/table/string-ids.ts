/**
 * Interns the strings that index entries refer to as reference-counted numbers.
 *
 * Invariants
 *
 * 1. The numbers depend on history, so nothing visible may depend on their order.
 * 2. A string that is not in memory has the id and count that the newest checkpoint has for it, or is unused.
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
import { stringHash } from './string-hash.js';

/** Strings are spread over this many maps, so that growing one of them does not stall. */
const SHARD_COUNT = 256;

/**
 * An unreferenced string stays in memory if it has at most `KEPT_LENGTH` characters and its shard holds few strings. Some strings
 * are added and released with every process instance. Dropping them each time would recreate the shard's map and cause a
 * checkpoint read.
 */
const KEPT_LENGTH = 256;
const KEPT_SHARD_SIZE = 2;

/** The estimated heap bytes of a string entry, apart from its characters. */
const USE_BYTES = 120;

/** The key of the checkpoint entry that holds the next free id and the number of strings. */
const SUMMARY_KEY = 0;

/** The value of `storedCount` while a checkpoint is being written, and after a checkpoint has failed. */
const UNKNOWN = -1;

interface StringUse {
  readonly id: number;
  count: number;
  /** The string's reference count in the newest checkpoint, or 0 if the checkpoint does not contain the string. */
  storedCount: number;
}

interface FrozenUse {
  readonly text: string;
  readonly use: StringUse;
  readonly count: number;
}

type Shard = Map<string, StringUse>;

export class StringIds implements IndexPart {
  readonly #shards: (Shard | undefined)[] = [];
  #nextId = 0;
  #read = NOTHING_STORED;
  /** The number of strings that only the checkpoint has. While it is 0, lookups never read the checkpoint. */
  #evictedCount = 0;
  #hotBytes = 0;
  #frozen: readonly FrozenUse[] = [];
  /** The most recently hashed string and its shard, because one change looks up the same string several times. */
  #recentText = '';
  #recentShard = stringHash('') % SHARD_COUNT;

  get hotBytes(): number {
    return this.#hotBytes;
  }

  /** Returns the id of `text`. A string that nothing refers to may have no id. */
  find(text: string): number | undefined {
    return this.#useOf(text)?.id;
  }

  /** Adds a reference to `text` and returns its number. */
  acquire(text: string): number {
    const use = this.#useOf(text) ?? this.#add(text, this.#nextId++, 0);
    use.count++;
    return use.id;
  }

  /** Takes a reference away that `acquire` added. */
  release(text: string): void {
    const use = this.#useOf(text);
    if (use === undefined || --use.count > 0 || use.storedCount !== 0) return;
    const shard = this.#shardOf(text);
    if (shard.size > KEPT_SHARD_SIZE || text.length > KEPT_LENGTH) this.#remove(shard, text);
  }

  attach(read: PartReader): void {
    this.#read = read;
  }

  restore(): void {
    [this.#nextId = 0, this.#evictedCount = 0] = numbersOfBytes(requireEntry(this.#read, SUMMARY_KEY));
  }

  beginCheckpoint(): PartChanges {
    const frozen: FrozenUse[] = [];
    let stringCount = this.#evictedCount;
    for (const [index, shard] of this.#shards.entries()) {
      shard?.forEach((use, text) => {
        if (use.count > 0) stringCount++;
        if (use.count !== use.storedCount) {
          frozen.push({ text, use, count: use.count });
          use.storedCount = UNKNOWN;
        } else if (use.count === 0) {
          this.#remove(shard, text);
        }
      });
      // Drop empty shards. Short-lived names would otherwise leave every index with all of its maps, which take 50 KB even when
      // empty.
      if (shard?.size === 0) this.#shards[index] = undefined;
    }
    this.#frozen = frozen;
    return changesOf(frozen, [this.#nextId, stringCount]);
  }

  endCheckpoint(succeeded: boolean): void {
    if (succeeded) for (const { use, count } of this.#frozen) use.storedCount = count;
    this.#frozen = [];
  }

  /** Evicts all unchanged strings, however recently they were used, because reading one back is fast. */
  *evict(): Generator<number, void, undefined> {
    for (const shard of this.#shards) {
      if (shard === undefined) continue;
      const sizeBefore = shard.size;
      shard.forEach(({ count, storedCount }, text) => {
        if (count !== storedCount) return;
        if (count > 0) this.#evictedCount++;
        this.#remove(shard, text);
      });
      if (shard.size < sizeBefore) yield sizeBefore - shard.size;
    }
  }

  #useOf(text: string): StringUse | undefined {
    const use = this.#shards[this.#shardIndexOf(text)]?.get(text);
    return use !== undefined || this.#evictedCount === 0 ? use : this.#readBack(text);
  }

  #readBack(text: string): StringUse | undefined {
    const bytes = this.#read(text);
    if (bytes === undefined) {
      const isKept = this.#shardOf(text).size < KEPT_SHARD_SIZE && text.length <= KEPT_LENGTH;
      return isKept ? this.#add(text, this.#nextId++, 0) : undefined;
    }
    const [id = 0, count = 0] = numbersOfBytes(bytes);
    this.#evictedCount--;
    return this.#add(text, id, count);
  }

  #add(text: string, id: number, storedCount: number): StringUse {
    const use = { id, count: storedCount, storedCount };
    this.#shardOf(text).set(text, use);
    this.#hotBytes += USE_BYTES + text.length;
    return use;
  }

  #remove(shard: Shard, text: string): void {
    shard.delete(text);
    this.#hotBytes -= USE_BYTES + text.length;
  }

  #shardOf(text: string): Shard {
    return (this.#shards[this.#shardIndexOf(text)] ??= new Map<string, StringUse>());
  }

  #shardIndexOf(text: string): number {
    if (text !== this.#recentText) this.#recentShard = stringHash((this.#recentText = text)) % SHARD_COUNT;
    return this.#recentShard;
  }
}

function* changesOf(frozen: readonly FrozenUse[], summary: readonly number[]): PartChanges {
  for (const { text, use, count } of frozen) {
    yield { key: text, bytes: count === 0 ? undefined : bytesOfNumbers([use.id, count]) };
  }
  if (frozen.length > 0) yield { key: SUMMARY_KEY, bytes: bytesOfNumbers(summary) };
}
