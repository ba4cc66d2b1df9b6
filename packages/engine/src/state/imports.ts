/** Stores whether the partition is on hold for an import or an export, and the progress of an import (ADR 213). */
import { entriesOfItems, HOLDS, instanceItem, NO_KEY, type InstanceEntry, type Key } from '@grevy/protocol';
import { object, type Infer } from '@grevy/protocol/schema';
import { entityCodec } from './entity-codec.js';
import { GroupIndex } from './table/group-index.js';
import type { StringTable } from './table/string-table.js';
import type { TableSet } from './table/table-set.js';
import type { Table } from './table/table.js';

const importStatus = object((field) => ({
  hold: field.enumeration(HOLDS, 'NONE'),
  sinceMs: field.long(0),
  /** The key of the last step that began or ended a hold. Partition 1 makes all such steps, so their keys ascend. */
  lastStepKey: field.key(NO_KEY),
  /** This field and the following ones describe the running import, or the import that was released. */
  importKey: field.key(NO_KEY),
  bundleId: field.identifier(''),
  highestCounter: field.long(0),
  routingPartitionCount: field.int(0),
  resources: field.long(0),
  hierarchies: field.long(0),
  messages: field.long(0),
  incompleteHierarchies: field.long(0),
  /** Whether the subscriptions of this partition's instances have been opened on their message partitions. */
  isPrepared: field.boolean(false),
}));
export type ImportStatus = Infer<typeof importStatus>;

/** The hashes of the parts that have been imported under a key. A resource or a message has a single part. */
const receipt = object((field) => ({ hashes: field.identifiers(), partCount: field.int(1) }));
export type Receipt = Infer<typeof receipt>;

const storedPart = object((field) => ({ rootKey: field.key(), entries: field.listOf(instanceItem) }));
type StoredPart = Infer<typeof storedPart>;

const ONLY_ROW = 'partition';
export const NO_IMPORT = importStatus.create({});

export class Imports {
  readonly receipts: Table<Receipt>;
  /** The stored parts of hierarchies whose last part has not arrived. Only the import reads them. */
  readonly parts: Table<StoredPart>;
  readonly #partsByRoot = new GroupIndex<StoredPart, number>(({ rootKey }) => rootKey);
  readonly #status: StringTable<ImportStatus>;

  constructor(tables: TableSet) {
    this.#status = tables.stringTable('import-status', entityCodec(importStatus));
    this.receipts = tables.table('import-receipts', entityCodec(receipt));
    this.parts = tables.table('import-parts', entityCodec(storedPart, bytesOfPart), [this.#partsByRoot]);
  }

  get status(): ImportStatus {
    return (this.#status.size === 0 ? undefined : this.#status.get(ONLY_ROW)) ?? NO_IMPORT;
  }

  get isOnHold(): boolean {
    return this.status.hold !== 'NONE';
  }

  update(changes: Partial<ImportStatus>): void {
    this.#status.put(ONLY_ROW, importStatus.with(this.status, changes));
  }

  storedEntriesOf(rootKey: Key): InstanceEntry[] {
    return [...this.#partsByRoot.keysOf(rootKey)].flatMap((key) =>
      entriesOfItems(this.parts.getOrThrow(key).entries),
    );
  }

  /** Drops the stored parts of an incomplete hierarchy. It does nothing for any other hierarchy. */
  dropPartsOf(rootKey: Key): void {
    if (this.#partsByRoot.isEmpty(rootKey)) return;
    for (const key of this.#partsByRoot.keysOf(rootKey)) this.parts.delete(key);
    this.receipts.delete(rootKey);
    this.update({ incompleteHierarchies: this.status.incompleteHierarchies - 1 });
  }
}

function bytesOfPart(part: StoredPart): number {
  return storedPart.estimateSize(part);
}
