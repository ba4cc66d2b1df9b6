/** Buffers published messages until their time to live ends, with the processes that have received them (spec 12 §12.2). */
import { isKey, type Key, type ValueOf } from '@grevy/protocol';
import {
  addressOf,
  addressText,
  addressTextWithId,
  bufferedMessage,
  publishedMsOf,
  type BufferedMessage,
  type MessageAddress,
} from './buffered-message.js';
import { entityCodec } from './entity-codec.js';
import { MessagesByAddress } from './messages-by-address.js';
import { DueIndex } from './table/due-index.js';
import { GroupIndex } from './table/group-index.js';
import type { Table } from './table/table.js';
import type { TableSet } from './table/table-set.js';

export interface KeyedMessage {
  readonly key: Key;
  readonly value: ValueOf<'MESSAGE'>;
}

/** The message name, correlation key and tenant that a subscription waits for, with its business id if it has one. */
type Receiver = MessageAddress & { readonly businessId?: string };

type Group = readonly [index: MessagesByAddress, group: string];

type IsWanted = (message: ValueOf<'MESSAGE'>, key: number) => boolean;

export class Messages {
  readonly table: Table<BufferedMessage>;
  readonly #withoutBusinessId = new MessagesByAddress((message) =>
    message.businessId === '' ? addressText(addressOf(message)) : undefined,
  );
  /**
   * The next three indexes hold the messages that have a business id. They are used to find a message for a new subscription.
   * They also find the next message for a start event, after an instance has released its correlation key or business id.
   */
  readonly #byAddressAndBusinessId = withBusinessId((message) =>
    addressTextWithId(addressOf(message), message.businessId),
  );
  readonly #withAnyBusinessId = withBusinessId((message) => addressText(addressOf(message)));
  readonly #byNameAndBusinessId = withBusinessId(({ tenantId, name, businessId }) =>
    nameTextWithId({ tenantId, messageName: name }, businessId),
  );
  readonly #byId = new GroupIndex<BufferedMessage, string>(({ value }) =>
    value.messageId === '' ? undefined : messageIdText(value),
  );
  /** An index of all buffered messages by their expiry time. */
  readonly deadlines = new DueIndex<BufferedMessage>(({ value }) => [value.deadline]);

  constructor(tables: TableSet) {
    this.table = tables.table(
      'messages',
      entityCodec(bufferedMessage, ({ value }) => value.variables.length),
      [
        this.#withoutBusinessId,
        this.#byId,
        this.deadlines,
        this.#byAddressAndBusinessId,
        this.#withAnyBusinessId,
        this.#byNameAndBusinessId,
      ],
    );
  }

  /** Whether a message of this name, correlation key, id and tenant is stored. */
  hasId(value: ValueOf<'MESSAGE'>, isWanted: IsWanted = () => true): boolean {
    return [...this.#byId.keysOf(messageIdText(value))].some((key) => {
      const message = this.table.get(key);
      return message !== undefined && isWanted(message.value, key);
    });
  }

  /** Returns the oldest unexpired message for a subscription that the process has not received yet. */
  firstFor(
    receiver: Receiver,
    bpmnProcessId: string,
    now: number,
    isWanted: IsWanted = () => true,
  ): KeyedMessage | undefined {
    const groups: Group[] = [[this.#withoutBusinessId, addressText(receiver)]];
    if (receiver.businessId)
      groups.push([this.#byAddressAndBusinessId, addressTextWithId(receiver, receiver.businessId)]);
    return this.#firstOf(groups, bpmnProcessId, now, isWanted);
  }

  /** Like `firstFor`, but for a start event, which accepts messages with any business id. */
  firstToStart(
    address: MessageAddress,
    bpmnProcessId: string,
    now: number,
    isWanted: IsWanted,
  ): KeyedMessage | undefined {
    return this.#firstOf(this.#groupsOf(address), bpmnProcessId, now, isWanted);
  }

  /** Like `firstToStart`, but searches the messages with one business id and any correlation key. */
  firstToStartWithId(
    start: Pick<MessageAddress, 'tenantId' | 'messageName'> & { readonly bpmnProcessId: string },
    businessId: string,
    now: number,
    isWanted: IsWanted,
  ): KeyedMessage | undefined {
    const group: Group = [this.#byNameAndBusinessId, nameTextWithId(start, businessId)];
    return this.#firstOf([group], start.bpmnProcessId, now, isWanted);
  }

  /** Returns the oldest matching message of the groups. The cost grows with the number of unwanted messages and of subgroups. */
  #firstOf(
    groups: readonly Group[],
    bpmnProcessId: string,
    now: number,
    isWanted: IsWanted,
  ): KeyedMessage | undefined {
    const valueOf = (key: number) => this.table.get(key)?.value;
    const deadlineOf = (key: number) => valueOf(key)?.deadline ?? -Infinity;
    const isWantedKey = (key: number) => {
      const value = valueOf(key);
      return value !== undefined && isWanted(value, key);
    };
    let key: number | undefined;
    for (const [index, group] of groups) {
      for (const head of index.headsOf(group)) {
        if (key !== undefined && head > key) break;
        const message = this.table.get(head);
        if (message === undefined || message.correlatedProcessIds.includes(bpmnProcessId)) continue;
        key = index.firstAlive(message, now, key, deadlineOf, isWantedKey) ?? key;
      }
    }
    const value = key === undefined ? undefined : valueOf(key);
    return value !== undefined && key !== undefined && isKey(key) ? { key, value } : undefined;
  }

  /** Returns the index groups that together contain all messages with this name, correlation key and tenant. */
  #groupsOf(address: MessageAddress): readonly Group[] {
    const text = addressText(address);
    return [
      [this.#withoutBusinessId, text],
      [this.#withAnyBusinessId, text],
    ];
  }

  /** Marks a message as received by a process. */
  mark(messageKey: Key, bpmnProcessId: string): void {
    const message = this.table.get(messageKey);
    if (message === undefined || message.correlatedProcessIds.includes(bpmnProcessId)) return;
    const correlatedProcessIds = [...message.correlatedProcessIds, bpmnProcessId];
    this.table.put(messageKey, { ...message, correlatedProcessIds });
  }

  /** Returns the keys of the messages with this name, correlation key and tenant that a process has received. */
  markedFor(address: MessageAddress, bpmnProcessId: string): readonly Key[] {
    const keys = this.#groupsOf(address).flatMap(([index, group]) =>
      index.headsOf(group).flatMap((head) => {
        const message = this.table.get(head);
        const isMarked = message?.correlatedProcessIds.includes(bpmnProcessId) === true;
        return isMarked ? index.keysBeside(message) : [];
      }),
    );
    return keys.filter(isKey);
  }

  /**
   * Finds the messages with this name, correlation key and tenant that the process `fromProcessId` has received, and marks them
   * as received by `toProcessId` too.
   */
  copyMarks(address: MessageAddress, fromProcessId: string, toProcessId: string): void {
    for (const key of this.markedFor(address, fromProcessId)) this.mark(key, toProcessId);
  }

  /** Returns the messages that a migrated instance may have received under a former process id, but not under its current one. */
  receivedInFormerProcesses(subscription: ValueOf<'MESSAGE_SUBSCRIPTION'>): readonly Key[] {
    return subscription.formerProcesses.flatMap(({ processId, leftMs }) =>
      this.markedFor(subscription, processId).filter((key) => {
        const { value, correlatedProcessIds } = this.table.getOrThrow(key);
        return publishedMsOf(value) <= leftMs && !correlatedProcessIds.includes(subscription.bpmnProcessId);
      }),
    );
  }

  /**
   * Forgets that a process has received a message, so that the message can be correlated to that process again. It is called when
   * the process rejects the message.
   */
  unmark(messageKey: Key, bpmnProcessId: string): void {
    const message = this.table.get(messageKey);
    if (message === undefined) return;
    const correlatedProcessIds = message.correlatedProcessIds.filter((id) => id !== bpmnProcessId);
    this.table.put(messageKey, { ...message, correlatedProcessIds });
  }
}

function withBusinessId(groupOf: (message: ValueOf<'MESSAGE'>) => string): MessagesByAddress {
  return new MessagesByAddress((message) => (message.businessId === '' ? undefined : groupOf(message)));
}

function nameTextWithId(
  { tenantId, messageName }: Pick<MessageAddress, 'tenantId' | 'messageName'>,
  businessId: string,
): string {
  return addressTextWithId({ tenantId, messageName, correlationKey: '' }, businessId);
}

function messageIdText(value: ValueOf<'MESSAGE'>): string {
  return `${addressText(addressOf(value))}\u0000${value.correlationKey.length}\u0000${value.messageId}`;
}
