/**
 * Small numbers for strings that index entries refer to, for as long as they do.
 *
 * The numbers depend on history, so nothing visible may depend on their order.
 */

import { stringHash } from './string-hash.js';

/** Strings are spread over this many maps, so that growing one of them does not stall. */
const SHARD_COUNT = 256;
/** Longest string that keeps its number while nothing refers to it. */
const KEPT_LENGTH = 256;

interface StringUse {
  readonly id: number;
  count: number;
}

export class StringIds {
  readonly #shards: (Map<string, StringUse> | undefined)[] = [];
  readonly #freeIds: number[] = [];
  #nextId = 0;
  /** One change asks several times for the same string. */
  #recentText = '';
  #recentShard = stringHash('') % SHARD_COUNT;

  /** The number of `text`; it may have none when nothing refers to it. */
  find(text: string): number | undefined {
    return this.#shards[this.#shardOf(text)]?.get(text)?.id;
  }

  /** Adds a reference to `text` and returns its number. */
  acquire(text: string): number {
    const shard = (this.#shards[this.#shardOf(text)] ??= new Map<string, StringUse>());
    const use = shard.get(text);
    if (use !== undefined) {
      use.count++;
      return use.id;
    }
    const id = this.#freeIds.pop() ?? this.#nextId++;
    shard.set(text, { id, count: 1 });
    return id;
  }

  /** Takes a reference away that `acquire` added. */
  release(text: string): void {
    const shard = this.#shards[this.#shardOf(text)];
    const use = shard?.get(text);
    if (shard === undefined || use === undefined || --use.count > 0) return;
    // A few names come and go with every instance, and a map that becomes empty is made anew.
    if (shard.size === 1 && text.length <= KEPT_LENGTH) return;
    shard.delete(text);
    this.#freeIds.push(use.id);
  }

  #shardOf(text: string): number {
    if (text !== this.#recentText) this.#recentShard = stringHash((this.#recentText = text)) % SHARD_COUNT;
    return this.#recentShard;
  }
}
