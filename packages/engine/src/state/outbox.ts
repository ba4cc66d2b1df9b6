/**
 * The commands that this partition has sent to other partitions, until they have been processed there (ADR 106). Each
 * receiver has a queue of its own.
 */
import {
  estimateRecordSize,
  EXCHANGED_VALUES,
  makeKey,
  VALUE_TYPES,
  type CommandRequest,
} from '@grevy/protocol';
import { object, type Infer } from '@grevy/protocol/schema';
import { entityCodec } from './entity-codec.js';
import type { Table } from './table/table.js';
import type { TableSet } from './table/table-set.js';

/** The first value types of `SENT_VALUES`. Their order determines their stored numbers. */
const FIRST_SENT_VALUES = {
  /**
   * A placeholder for the value of a command that is sent to another partition. The log stores the placeholder if the real value
   * can be read from the state instead (delivery/sent-commands.ts).
   */
  OMITTED: object(() => ({})),
  COMMAND_DISTRIBUTION: VALUE_TYPES.COMMAND_DISTRIBUTION.value,
  DEPLOYMENT: VALUE_TYPES.DEPLOYMENT.value,
  MESSAGE_SUBSCRIPTION: VALUE_TYPES.MESSAGE_SUBSCRIPTION.value,
  PROCESS_MESSAGE_SUBSCRIPTION: VALUE_TYPES.PROCESS_MESSAGE_SUBSCRIPTION.value,
} as const;

/**
 * The value types of all commands that are sent between partitions. Their order determines their stored numbers. So do not add a
 * new type here, where its number would shift, but append it to `EXCHANGED_VALUES` in
 * protocol/src/values/command-distribution.ts.
 */
export const SENT_VALUES = { ...FIRST_SENT_VALUES, ...EXCHANGED_VALUES } as const;

export const outboxEntry = object((field) => ({
  /** The id of the receiving partition. */
  partitionId: field.int(),
  sequence: field.long(),
  intent: field.identifier(),
  key: field.key(),
  content: field.variant(SENT_VALUES),
}));
export type OutboxEntry = Infer<typeof outboxEntry>;

const outboxQueue = object((field) => ({
  /** The queue has the entries from `firstIndex` up to, but without, `endIndex`. */
  firstIndex: field.long(),
  endIndex: field.long(),
  lastSequence: field.long(),
}));
export type OutboxQueue = Infer<typeof outboxQueue>;

const UNUSED_QUEUE: OutboxQueue = { firstIndex: 0, endIndex: 0, lastSequence: 0 };

export class Outbox {
  /** The entries, by receiving partition and index. */
  readonly #entries: Table<OutboxEntry>;
  /** The queues, by receiving partition. */
  readonly #queues: Table<OutboxQueue>;

  constructor(tables: TableSet) {
    this.#entries = tables.table('outbox-entries', entityCodec(outboxEntry, bytesOfEntry));
    this.#queues = tables.table('outbox-queues', entityCodec(outboxQueue));
  }

  queueOf(partitionId: number): OutboxQueue {
    return this.#queues.get(makeKey(partitionId, 0)) ?? UNUSED_QUEUE;
  }

  /** Returns the entry at an index, which must be in the queue. */
  entryAt(partitionId: number, index: number): OutboxEntry {
    return this.#entries.getOrThrow(makeKey(partitionId, index));
  }

  append(entry: OutboxEntry): void {
    const { partitionId, sequence: lastSequence } = entry;
    const { firstIndex, endIndex } = this.queueOf(partitionId);
    this.#entries.put(makeKey(partitionId, endIndex), entry);
    this.#queues.put(makeKey(partitionId, 0), { firstIndex, endIndex: endIndex + 1, lastSequence });
  }

  /** Removes the entries before an index. */
  truncate(partitionId: number, firstIndex: number): void {
    const queue = this.queueOf(partitionId);
    for (let index = queue.firstIndex; index < firstIndex; index += 1) {
      this.#entries.delete(makeKey(partitionId, index));
    }
    this.#queues.put(makeKey(partitionId, 0), { ...queue, firstIndex });
  }
}

type Command = Pick<CommandRequest, 'valueType' | 'intent' | 'key' | 'value'>;

export function commandOfEntry({ intent, key, content }: OutboxEntry): Command {
  // The cast is safe, because the type, intent and value were taken from one command.
  return { valueType: content?.type, intent, key, value: content?.value } as Command;
}

/** Estimates the size of an entry's command in bytes. */
export function bytesOfEntry(entry: OutboxEntry): number {
  const { valueType, value } = commandOfEntry(entry);
  return estimateRecordSize({ valueType, value, rejectionReason: '' });
}
