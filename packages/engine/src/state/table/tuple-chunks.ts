/**
 * Tracks which chunks of a `SortedTuples` are in memory, and which are in the checkpoint.
 *
 * Invariant: a chunk is evicted only if the newest checkpoint has its current content.
 */
import { bytesOfNumbers, NOTHING_STORED, numbersOfBytes, requireEntry } from './index-part.js';
import type { TableChange } from './table-change.js';

/** The placeholder for the data of an evicted chunk, which only the checkpoint has. */
export const EVICTED: Float64Array = new Float64Array(0);

/** The key of the checkpoint entry that lists the chunks in order. Chunk ids begin at 1, so they never collide with it. */
const DIRECTORY_KEY = 0;

export interface Chunk {
  readonly id: number;
  data: Float64Array;
  size: number;
  /** Whether the chunk has changed since the last checkpoint began. */
  isDirty: boolean;
  /** Whether the chunk may have been written to a checkpoint. */
  isStored: boolean;
  /** When the chunk was last used, measured as the number of checkpoints that had begun by then. */
  lastUse: number;
}

export class TupleChunks {
  read = NOTHING_STORED;
  epoch = 0;
  readonly #width: number;
  /** How many numbers fit into one chunk. */
  readonly #capacity: number;
  #nextId = 1;
  #hotCount = 0;
  /**
   * The array of the last dropped chunk, kept for reuse. A set that grows and shrinks around a chunk boundary then allocates
   * little.
   */
  #spareData: Float64Array | undefined;
  #droppedIds: number[] = [];
  /** The chunks that the running checkpoint writes, and the ids of the chunks that it deletes. */
  #frozen: { readonly chunks: ReadonlySet<Chunk>; readonly droppedIds: readonly number[] } | undefined;

  constructor(width: number, tuplesPerChunk: number) {
    this.#capacity = tuplesPerChunk * width;
    this.#width = width;
  }

  /** The bytes that eviction could free. An index in use always keeps one chunk in memory, so that chunk is not counted. */
  get hotBytes(): number {
    return Math.max(0, this.#hotCount - 1) * this.#capacity * Float64Array.BYTES_PER_ELEMENT;
  }

  create(): Chunk {
    const id = this.#nextId++;
    return { id, data: this.#newData(), size: 0, isDirty: true, isStored: false, lastUse: this.epoch };
  }

  /** Deletes a chunk, which must be in memory. */
  drop(chunk: Chunk): void {
    this.#spareData = chunk.data;
    this.#hotCount--;
    if (chunk.isStored) this.#droppedIds.push(chunk.id);
  }

  readBack(chunk: Chunk): void {
    const numbers = numbersOfBytes(requireEntry(this.read, chunk.id));
    chunk.data = this.#newData();
    chunk.data.set(numbers);
  }

  /** Reads the directory of the newest checkpoint, and returns its chunks, all evicted, with their first tuples. */
  restore(): { readonly chunks: Chunk[]; readonly firstTuples: Float64Array } {
    const stored = numbersOfBytes(requireEntry(this.read, DIRECTORY_KEY));
    const count = stored.length / (2 + this.#width);
    const chunks = Array.from({ length: count }, (_, index): Chunk => {
      const id = stored[2 * index] ?? 0;
      const size = (stored[2 * index + 1] ?? 0) | 0;
      this.#nextId = Math.max(this.#nextId, id + 1);
      return { id, data: EVICTED, size, isDirty: false, isStored: true, lastUse: 0 };
    });
    return { chunks, firstTuples: stored.slice(2 * count) };
  }

  /** Returns the changes for a checkpoint. Dirty chunks are copied, because chunks are modified in place. */
  freeze(chunks: readonly Chunk[], firstTuples: Float64Array): TableChange<number>[] {
    const dirty = chunks.filter(({ isDirty }) => isDirty);
    const droppedIds = this.#droppedIds;
    this.#frozen = { chunks: new Set(dirty), droppedIds };
    this.#droppedIds = [];
    this.epoch++;
    if (dirty.length === 0 && droppedIds.length === 0) return [];
    const changes: TableChange<number>[] = droppedIds.map((key) => ({ key, bytes: undefined }));
    for (const chunk of dirty) {
      chunk.isDirty = false;
      chunk.isStored = true;
      changes.push({
        key: chunk.id,
        bytes: bytesOfNumbers(chunk.data.subarray(0, chunk.size * this.#width)),
      });
    }
    const directory = new Float64Array(chunks.length * (2 + this.#width));
    chunks.forEach(({ id, size }, index) => {
      directory[2 * index] = id;
      directory[2 * index + 1] = size;
    });
    directory.set(firstTuples.subarray(0, chunks.length * this.#width), 2 * chunks.length);
    changes.push({ key: DIRECTORY_KEY, bytes: new Uint8Array(directory.buffer) });
    return changes;
  }

  endCheckpoint(succeeded: boolean): void {
    if (!succeeded && this.#frozen !== undefined) {
      for (const chunk of this.#frozen.chunks) chunk.isDirty = true;
      this.#droppedIds = this.#frozen.droppedIds.concat(this.#droppedIds);
    }
    this.#frozen = undefined;
  }

  /**
   * Evicts a chunk if the checkpoint has its current content.
   * @returns whether the chunk was evicted
   */
  evict(chunk: Chunk): boolean {
    const isInCheckpoint = !chunk.isDirty && this.#frozen?.chunks.has(chunk) !== true;
    if (!isInCheckpoint || chunk.data === EVICTED || this.#hotCount <= 1) return false;
    chunk.data = EVICTED;
    this.#hotCount--;
    return true;
  }

  #newData(): Float64Array {
    const data = this.#spareData ?? new Float64Array(this.#capacity);
    this.#spareData = undefined;
    this.#hotCount++;
    return data;
  }
}
