/** The published messages that wait for earlier ones with their correlation key (ADR 106). */
import { type MessageQueueValue, VALUE_TYPES } from '@grevy/protocol';
import { type QueueAddress, queueText } from './buffered-message.js';
import { entityCodec } from './entity-codec.js';
import { GroupHeadsIndex } from './table/group-heads-index.js';
import type { TableSet } from './table/table-set.js';
import type { Table } from './table/table.js';

const ALL_QUEUES = 'all';

export class MessageQueues {
  /** The queued messages, by message key. */
  readonly table: Table<MessageQueueValue>;
  readonly #queues = new GroupHeadsIndex<MessageQueueValue>(({ message }, key) =>
    message === null ? undefined : { group: ALL_QUEUES, subgroup: queueText(message.value), order: key },
  );

  constructor(tables: TableSet) {
    const codec = entityCodec(
      VALUE_TYPES.MESSAGE_QUEUE.value,
      ({ message }) => message?.value.variables.length ?? 0,
    );
    this.table = tables.table('queued-messages', codec, [this.#queues]);
  }

  has(messageKey: number): boolean {
    return this.table.size > 0 && this.table.has(messageKey);
  }

  headOf(address: QueueAddress): MessageQueueValue | undefined {
    return this.table.find(
      this.table.size === 0 ? undefined : this.#queues.headOf(ALL_QUEUES, queueText(address)),
    );
  }

  /** Yields the first message of each queue. The table may change during the iteration. */
  *heads(): Generator<MessageQueueValue, void, undefined> {
    for (const key of this.#queues.headsOf(ALL_QUEUES)) {
      const head = this.table.get(key);
      if (head !== undefined) yield head;
    }
  }
}
