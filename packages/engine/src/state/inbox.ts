/** For each other partition, the sequence number of its last command that is on this partition's log (ADR 106). */
import { makeKey } from '@grevy/protocol';
import { object, type Infer } from '@grevy/protocol/schema';
import { entityCodec } from './entity-codec.js';
import type { Table } from './table/table.js';
import type { TableSet } from './table/table-set.js';

const highWaterMark = object((field) => ({ sequence: field.long() }));

export class Inbox {
  /** The last received sequence number, by sending partition. */
  readonly #highWaterMarks: Table<Infer<typeof highWaterMark>>;

  constructor(tables: TableSet) {
    this.#highWaterMarks = tables.table('inbox', entityCodec(highWaterMark));
  }

  /** Returns the sequence number of the last command from a partition, or 0 if none has arrived. */
  lastSequenceFrom(partitionId: number): number {
    return this.#highWaterMarks.get(makeKey(partitionId, 0))?.sequence ?? 0;
  }

  received(partitionId: number, sequence: number): void {
    this.#highWaterMarks.put(makeKey(partitionId, 0), { sequence });
  }
}
