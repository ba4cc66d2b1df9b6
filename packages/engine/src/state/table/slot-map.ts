/** Maps that store the entities in one page of a state table. A slot is an entity's key within its page. */
import type { Entity } from './table-codec.js';

/** The subset of the `Map` interface that a page of a state table needs. Pages with string keys use a plain `Map`. */
export interface SlotMap<S, V> {
  readonly size: number;
  get(slot: S): V | undefined;
  set(slot: S, value: V): unknown;
  delete(slot: S): unknown;
  /** Returns the slots in use. Slots may be deleted during the iteration. */
  keys(): Iterable<S>;
}

const BLOCK_BITS = 4;
const BLOCK_SLOTS = 1 << BLOCK_BITS;

/**
 * A `SlotMap` of the numbers below a fixed capacity, without hashing. It holds only the blocks of slots that are in use, so a
 * page that has kept one entity of a thousand stays small.
 */
export class SlotArray<V extends Entity> implements SlotMap<number, V> {
  readonly #blocks: ((V | undefined)[] | undefined)[];
  readonly #sizes: number[];
  #size = 0;

  constructor(capacity: number) {
    const blocks = Math.ceil(capacity / BLOCK_SLOTS);
    this.#blocks = new Array<(V | undefined)[] | undefined>(blocks);
    this.#sizes = new Array<number>(blocks);
  }

  get size(): number {
    return this.#size;
  }

  get(slot: number): V | undefined {
    return this.#blocks[slot >> BLOCK_BITS]?.[slot & (BLOCK_SLOTS - 1)];
  }

  set(slot: number, value: V): void {
    const index = slot >> BLOCK_BITS;
    const block = (this.#blocks[index] ??= new Array<V | undefined>(BLOCK_SLOTS));
    if (block[slot & (BLOCK_SLOTS - 1)] === undefined) this.#count(index, 1);
    block[slot & (BLOCK_SLOTS - 1)] = value;
  }

  delete(slot: number): void {
    const index = slot >> BLOCK_BITS;
    const block = this.#blocks[index];
    if (block?.[slot & (BLOCK_SLOTS - 1)] === undefined) return;
    block[slot & (BLOCK_SLOTS - 1)] = undefined;
    if (this.#count(index, -1) === 0) this.#blocks[index] = undefined;
  }

  *keys(): Generator<number, void, undefined> {
    for (const [index, block] of this.#blocks.entries()) {
      if (block === undefined) continue;
      for (let place = 0; place < BLOCK_SLOTS; place++) {
        if (block[place] !== undefined) yield index * BLOCK_SLOTS + place;
      }
    }
  }

  /**
   * Adds `change` to the entity count of the block at `index`, and to the total count of the map. Returns the block's new count.
   */
  #count(index: number, change: number): number {
    this.#size += change;
    return (this.#sizes[index] = (this.#sizes[index] ?? 0) + change);
  }
}
