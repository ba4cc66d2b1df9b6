/**
 * An ordered set of short tuples of numbers, on which every secondary index is built.
 * The tuples are stored in chunks, each of which is one typed array. A million tuples therefore need only a few thousand heap
 * objects, and no step moves more than one chunk. An array called the directory has the first tuple of every chunk, and a search
 * reads it to find the right chunk. Only the directory has to be in memory: a chunk is read from the checkpoint when it is used.
 * Invariants:
 * 1. Tuples are distinct, and ascend within a chunk and from chunk to chunk.
 * 2. Unless the whole set is empty, no chunk is empty, and the directory has the first tuple of each.
 */

import type { IndexPart, PartChanges, PartReader } from './index-part.js';
import { EVICTED, TupleChunks, type Chunk } from './tuple-chunks.js';

/** How many numbers one tuple has. */
export type TupleWidth = 2 | 3 | 4;

/** Tuples per chunk. */
const CHUNK_SIZE = 256;
/** A chunk below this size is merged with a neighbour when both fit into half a chunk. */
const SPARSE_SIZE = CHUNK_SIZE / 8;

/** Chunks for which the directory has capacity at first; it doubles when it is full. */
const INITIAL_DIRECTORY_SIZE = 4;

/** Up to this many numbers, a loop moves them faster than `copyWithin`, which has a fixed start-up cost. */
const SHORT_MOVE = 64;

/** A position in the order; valid until the next change. `NO_TUPLE` when there is none. */
export type TuplePosition = number;
export const NO_TUPLE: TuplePosition = -1;

/** An ordered set of tuples. All methods ignore components beyond the tuple width. */
export class SortedTuples implements IndexPart {
  readonly #width: TupleWidth;
  readonly #storage: TupleChunks;
  #chunks: Chunk[] = [];
  #directory: Float64Array;
  #size = 0;
  #version = 0;
  #recentChunk = 0;

  constructor(width: TupleWidth) {
    this.#width = width;
    this.#storage = new TupleChunks(width, CHUNK_SIZE);
    this.#directory = new Float64Array(INITIAL_DIRECTORY_SIZE * width);
  }

  get size(): number {
    return this.#size;
  }

  /** A counter that changes with every change of the set. Positions from another version are invalid. */
  get version(): number {
    return this.#version;
  }

  /** Adds a tuple; returns false when it was there. */
  add(a: number, b: number, c = 0, d = 0): boolean {
    const chunks = this.#chunks;
    if (chunks.length === 0) this.#insertChunk(0, this.#storage.create());
    let chunkIndex = this.#chunkOf(a, b, c, d);
    let chunk = this.#chunkAt(chunkIndex);
    let index = this.#lowerBound(chunk, a, b, c, d);
    if (index < chunk.size && this.#compare(chunk.data, index, a, b, c, d) === 0) return false;
    if (chunk.size === CHUNK_SIZE) {
      const splitAt = this.#split(chunkIndex, index);
      if (index >= splitAt) {
        index -= splitAt;
        chunk = this.#chunkAt(++chunkIndex);
      }
    }
    const width = this.#width;
    moveNumbers(chunk.data, (index + 1) * width, index * width, chunk.size * width);
    this.#write(chunk.data, index, a, b, c, d);
    if (index === 0) this.#write(this.#directory, chunkIndex, a, b, c, d);
    chunk.size++;
    chunk.isDirty = true;
    this.#size++;
    this.#version++;
    this.#recentChunk = chunkIndex;
    return true;
  }

  /** Removes a tuple; returns false when it was not there. */
  remove(a: number, b: number, c = 0, d = 0): boolean {
    if (this.#size === 0) return false;
    const chunkIndex = this.#chunkOf(a, b, c, d);
    const chunk = this.#chunkAt(chunkIndex);
    const index = this.#lowerBound(chunk, a, b, c, d);
    if (index === chunk.size || this.#compare(chunk.data, index, a, b, c, d) !== 0) return false;
    const width = this.#width;
    moveNumbers(chunk.data, index * width, (index + 1) * width, chunk.size * width);
    chunk.size--;
    chunk.isDirty = true;
    this.#size--;
    this.#version++;
    this.#recentChunk = chunkIndex;
    if (index === 0 && chunk.size > 0) this.#showFirst(chunkIndex, chunk);
    if (chunk.size < SPARSE_SIZE) this.#mergeOrDrop(chunkIndex);
    return true;
  }

  /** The position of the first tuple that is not below the given one. */
  seek(a: number, b: number, c = 0, d = 0): TuplePosition {
    if (this.#size === 0) return NO_TUPLE;
    const chunkIndex = this.#chunkOf(a, b, c, d);
    const chunk = this.#chunkAt(chunkIndex);
    const index = this.#lowerBound(chunk, a, b, c, d);
    this.#recentChunk = chunkIndex;
    if (index < chunk.size) return chunkIndex * CHUNK_SIZE + index;
    return chunkIndex + 1 < this.#chunks.length ? (chunkIndex + 1) * CHUNK_SIZE : NO_TUPLE;
  }

  /** The position of the first tuple of all. */
  first(): TuplePosition {
    return this.#size === 0 ? NO_TUPLE : 0;
  }

  /** Returns the position of the next tuple in sorted order. */
  next(position: TuplePosition): TuplePosition {
    const chunkIndex = Math.floor(position / CHUNK_SIZE);
    const index = position - chunkIndex * CHUNK_SIZE + 1;
    if (index < this.#chunkAt(chunkIndex).size) return position + 1;
    return chunkIndex + 1 < this.#chunks.length ? (chunkIndex + 1) * CHUNK_SIZE : NO_TUPLE;
  }

  /** One number of the tuple at a position. */
  at(position: TuplePosition, component: number): number {
    const chunkIndex = Math.floor(position / CHUNK_SIZE);
    const index = position - chunkIndex * CHUNK_SIZE;
    return this.#chunkAt(chunkIndex).data[index * this.#width + component] ?? NaN;
  }

  get hotBytes(): number {
    return this.#storage.hotBytes;
  }

  attach(read: PartReader): void {
    this.#storage.read = read;
  }

  restore(): void {
    const { chunks, firstTuples } = this.#storage.restore();
    this.#chunks = chunks;
    this.#directory = firstTuples;
    this.#size = chunks.reduce((sum, { size }) => sum + size, 0);
  }

  beginCheckpoint(): PartChanges {
    return this.#storage.freeze(this.#chunks, this.#directory).values();
  }

  endCheckpoint(succeeded: boolean): void {
    this.#storage.endCheckpoint(succeeded);
  }

  *evict(epoch: number): Generator<number, void, undefined> {
    for (const chunk of this.#chunks) if (chunk.lastUse < epoch && this.#storage.evict(chunk)) yield 1;
  }

  #chunkAt(index: number): Chunk {
    const chunk = this.#chunks[index];
    if (chunk === undefined) throw new RangeError(`No chunk ${index} of ${this.#chunks.length}`);
    if (chunk.data === EVICTED) this.#storage.readBack(chunk);
    chunk.lastUse = this.#storage.epoch;
    return chunk;
  }

  #write(data: Float64Array, index: number, a: number, b: number, c: number, d: number): void {
    const offset = index * this.#width;
    data[offset] = a;
    data[offset + 1] = b;
    if (this.#width > 2) data[offset + 2] = c;
    if (this.#width > 3) data[offset + 3] = d;
  }

  /** Copies the first tuple of a chunk into `#directory`, the array that lists the first tuple of every chunk. */
  #showFirst(chunkIndex: number, { data }: Chunk): void {
    this.#write(this.#directory, chunkIndex, data[0] ?? 0, data[1] ?? 0, data[2] ?? 0, data[3] ?? 0);
  }

  /**
   * Compares the tuple at `index` with the given one. The result is negative if it is lower, 0 if equal, and positive if higher.
   */
  #compare(data: Float64Array, index: number, a: number, b: number, c: number, d: number): number {
    const width = this.#width;
    const offset = index * width;
    const first = data[offset] ?? 0;
    if (first !== a) return first < a ? -1 : 1;
    const second = data[offset + 1] ?? 0;
    if (second !== b) return second < b ? -1 : 1;
    if (width === 2) return 0;
    const third = data[offset + 2] ?? 0;
    if (third !== c) return third < c ? -1 : 1;
    if (width === 3) return 0;
    const fourth = data[offset + 3] ?? 0;
    if (fourth !== d) return fourth < d ? -1 : 1;
    return 0;
  }

  /** The last chunk whose first tuple is not above the given one; the first chunk when there is none. */
  #chunkOf(a: number, b: number, c: number, d: number): number {
    const chunks = this.#chunks;
    const last = chunks.length - 1;
    if (last === 0 || this.#startsAtOrBelow(last, a, b, c, d)) return last;
    const recent = this.#recentChunk;
    let low = 0;
    let high = last;
    if (recent < last && this.#startsAtOrBelow(recent, a, b, c, d)) {
      if (!this.#startsAtOrBelow(recent + 1, a, b, c, d)) return recent;
      low = recent + 1;
    }
    while (high - low > 1) {
      const middle = (low + high) >>> 1;
      if (this.#startsAtOrBelow(middle, a, b, c, d)) low = middle;
      else high = middle;
    }
    return low;
  }

  #startsAtOrBelow(chunkIndex: number, a: number, b: number, c: number, d: number): boolean {
    return this.#compare(this.#directory, chunkIndex, a, b, c, d) <= 0;
  }

  #lowerBound(chunk: Chunk, a: number, b: number, c: number, d: number): number {
    if (chunk.size > 0 && this.#compare(chunk.data, chunk.size - 1, a, b, c, d) < 0) return chunk.size;
    let low = 0;
    let high = chunk.size;
    while (low < high) {
      const middle = (low + high) >>> 1;
      if (this.#compare(chunk.data, middle, a, b, c, d) < 0) low = middle + 1;
      else high = middle;
    }
    return low;
  }

  /**
   * Splits a full chunk, usually in half, and returns the size of the left part. If the new tuple goes at the end, more ascending
   * keys will probably follow, so the left part stays almost full. Except in the last chunk, the right part still gets a few
   * tuples. A tiny chunk could soon become empty, and deleting a chunk from the middle of the list is expensive.
   */
  #split(chunkIndex: number, insertAt: number): number {
    const chunk = this.#chunkAt(chunkIndex);
    const right = this.#storage.create();
    const isLast = chunkIndex === this.#chunks.length - 1;
    const ascendingSize = isLast ? CHUNK_SIZE : CHUNK_SIZE - SPARSE_SIZE;
    const leftSize = insertAt === CHUNK_SIZE ? ascendingSize : CHUNK_SIZE / 2;
    right.data.set(chunk.data.subarray(leftSize * this.#width, CHUNK_SIZE * this.#width));
    right.size = CHUNK_SIZE - leftSize;
    chunk.size = leftSize;
    chunk.isDirty = true;
    this.#insertChunk(chunkIndex + 1, right);
    return leftSize;
  }

  #mergeOrDrop(chunkIndex: number): void {
    const chunk = this.#chunkAt(chunkIndex);
    if (chunk.size === 0) {
      if (this.#chunks.length > 1) this.#removeChunk(chunkIndex);
      this.#recentChunk = 0;
      return;
    }
    const leftSize = this.#chunks[chunkIndex - 1]?.size;
    if (leftSize === undefined || leftSize + chunk.size > CHUNK_SIZE / 2) return;
    const left = this.#chunkAt(chunkIndex - 1);
    left.isDirty = true;
    left.data.set(chunk.data.subarray(0, chunk.size * this.#width), left.size * this.#width);
    left.size += chunk.size;
    chunk.size = 0;
    this.#removeChunk(chunkIndex);
    this.#recentChunk = 0;
  }

  #insertChunk(chunkIndex: number, chunk: Chunk): void {
    const width = this.#width;
    const count = this.#chunks.length;
    if ((count + 1) * width > this.#directory.length) {
      const larger = new Float64Array(this.#directory.length * 2);
      larger.set(this.#directory);
      this.#directory = larger;
    }
    this.#chunks.splice(chunkIndex, 0, chunk);
    this.#directory.copyWithin((chunkIndex + 1) * width, chunkIndex * width, count * width);
    this.#showFirst(chunkIndex, chunk);
  }

  #removeChunk(chunkIndex: number): void {
    const width = this.#width;
    this.#directory.copyWithin(chunkIndex * width, (chunkIndex + 1) * width, this.#chunks.length * width);
    this.#storage.drop(this.#chunkAt(chunkIndex));
    this.#chunks.splice(chunkIndex, 1);
  }
}

/** Moves the numbers from `start` to before `end`, so that they begin at `target`. */
function moveNumbers(data: Float64Array, target: number, start: number, end: number): void {
  if (end - start > SHORT_MOVE) {
    data.copyWithin(target, start, end);
  } else if (target < start) {
    for (let from = start, to = target; from < end; from++, to++) data[to] = data[from] ?? 0;
  } else {
    for (let from = end - 1, to = target + end - start - 1; from >= start; from--, to--)
      data[to] = data[from] ?? 0;
  }
}
