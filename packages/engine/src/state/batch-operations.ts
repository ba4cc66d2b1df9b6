/** The batch operations that have not ended, each with the items that this partition has yet to execute (ADR 124). */
import { isKey, partitionOfKey, VALUE_TYPES, type BatchOperationItem, type Key } from '@grevy/protocol';
import { object, type Infer } from '@grevy/protocol/schema';
import { entityCodec } from './entity-codec.js';
import { GroupIndex } from './table/group-index.js';
import type { StringTable } from './table/string-table.js';
import type { Table } from './table/table.js';
import type { TableSet } from './table/table-set.js';

const completedPartition = object((field) => ({ partitionId: field.int() }));

export const batchOperation = object((field) => ({
  value: field.object(VALUE_TYPES.BATCH_OPERATION_CREATION.value),
  /** The state of the operation. It is CREATED while the selected items are still being written to the log. */
  state: field.enumeration(['CREATED', 'ACTIVE', 'SUSPENDED'], 'CREATED'),
  lastChunkNumber: field.int(0),
  /** The stored chunks have the indexes from `firstChunk` (inclusive) to `endChunk` (exclusive). No stored chunk is empty. */
  firstChunk: field.int(0),
  endChunk: field.int(0),
  /** The index of the next item to execute, within the first stored chunk of items. */
  nextItem: field.int(0),
  openItems: field.int(0),
  /** The partitions that have completed their items. Only the coordinator fills this list. */
  completedPartitions: field.listOf(completedPartition),
  /**
   * The number of partitions when the operation was created. The value 0 stands for the number with which the cluster was first
   * started. Partitions that were added later do not take part in the operation.
   */
  partitionCount: field.int(0),
}));
export type BatchOperation = Infer<typeof batchOperation>;

type Chunk = Infer<typeof VALUE_TYPES.BATCH_OPERATION_CHUNK.value>;

/** What a partition has to do for an operation: execute its items, or wait for the rest of its selection. */
type Duty = 'execute' | 'await-selection';

export class BatchOperations {
  readonly table: Table<BatchOperation>;
  /** The chunks of items, keyed by operation and chunk index. */
  readonly #chunks: StringTable<Chunk>;
  readonly #byDuty: GroupIndex<BatchOperation, Duty>;

  constructor(tables: TableSet, partitionId: number) {
    this.#byDuty = new GroupIndex<BatchOperation, Duty>((operation) => dutyOf(operation, partitionId));
    this.table = tables.table('batch-operations', entityCodec(batchOperation), [this.#byDuty]);
    this.#chunks = tables.stringTable(
      'batch-operation-chunks',
      entityCodec(VALUE_TYPES.BATCH_OPERATION_CHUNK.value),
    );
  }

  get(key: Key): BatchOperation | undefined {
    return this.table.get(key);
  }

  hasAny(duty: Duty): boolean {
    return this.table.size > 0 && this.#byDuty.first(duty) !== undefined;
  }

  /** Yields the operations with this duty, oldest first. */
  *withDuty(duty: Duty): Generator<BatchOperation, void, undefined> {
    for (const key of this.#byDuty.keysOf(duty)) if (isKey(key)) yield this.table.getOrThrow(key);
  }

  /** Yields the operation's remaining items in execution order. */
  *openItemsOf({
    value,
    firstChunk,
    endChunk,
    nextItem,
  }: BatchOperation): Generator<BatchOperationItem, void> {
    for (let index = firstChunk; index < endChunk; index += 1) {
      const { items } = this.#chunks.getOrThrow(chunkKey(value.batchOperationKey, index));
      yield* index === firstChunk ? items.slice(nextItem) : items;
    }
  }

  nextItemOf({ value, firstChunk, nextItem }: BatchOperation): BatchOperationItem | undefined {
    return this.#chunks.get(chunkKey(value.batchOperationKey, firstChunk))?.items[nextItem];
  }

  change(key: Key, changes: Partial<BatchOperation>): void {
    this.table.put(key, batchOperation.with(this.table.getOrThrow(key), changes));
  }

  addChunk(chunk: Chunk): void {
    const { batchOperationKey: key, chunkNumber: lastChunkNumber, items } = chunk;
    const { endChunk, openItems } = this.table.getOrThrow(key);
    this.change(key, { lastChunkNumber });
    if (items.length === 0) return;
    this.#chunks.put(chunkKey(key, endChunk), chunk);
    this.change(key, { endChunk: endChunk + 1, openItems: openItems + items.length });
  }

  removeNextItem(key: Key): void {
    const { firstChunk, nextItem, openItems } = this.table.getOrThrow(key);
    const { items } = this.#chunks.getOrThrow(chunkKey(key, firstChunk));
    if (nextItem + 1 < items.length) {
      this.change(key, { nextItem: nextItem + 1, openItems: openItems - 1 });
    } else {
      this.#chunks.delete(chunkKey(key, firstChunk));
      this.change(key, { firstChunk: firstChunk + 1, nextItem: 0, openItems: openItems - 1 });
    }
  }

  remove(key: Key): void {
    const { firstChunk, endChunk } = this.table.getOrThrow(key);
    for (let index = firstChunk; index < endChunk; index += 1) this.#chunks.delete(chunkKey(key, index));
    this.table.delete(key);
  }
}

export function hasCompleted({ completedPartitions }: BatchOperation, partitionId: number): boolean {
  return completedPartitions.some((completed) => completed.partitionId === partitionId);
}

function dutyOf(operation: BatchOperation, partitionId: number): Duty | undefined {
  const { state, value } = operation;
  if (state === 'ACTIVE') return hasCompleted(operation, partitionId) ? undefined : 'execute';
  const isCoordinator = partitionOfKey(value.batchOperationKey) === partitionId;
  return state === 'CREATED' && isCoordinator ? 'await-selection' : undefined;
}

function chunkKey(batchOperationKey: Key, index: number): string {
  return `${batchOperationKey}/${index}`;
}
