/**
 * Stores the message subscriptions on the partition that their correlation key selects, which also receives the matching messages
 * (spec 12 §12.3).
 */
import { partitionOfKey, VALUE_TYPES, type Key } from '@grevy/protocol';
import { object, STORED_ONLY_SINCE_1_1, type Infer } from '@grevy/protocol/schema';
import { entityCodec } from './entity-codec.js';
import {
  addressText,
  addressTextWithId,
  type MessageAddress,
  type QueueAddress,
  queueText,
} from './buffered-message.js';
import { EndedSubscriptions } from './ended-subscriptions.js';
import { GroupHeadsIndex } from './table/group-heads-index.js';
import { GroupIndex } from './table/group-index.js';
import type { Table } from './table/table.js';
import type { TableSet } from './table/table-set.js';
import { UniqueIndex } from './table/unique-index.js';

export const messageSubscription = object((field) => ({
  key: field.key(),
  /** Whether a message has been sent to the element and is not acknowledged yet. */
  correlating: field.boolean(false),
  value: field.object(VALUE_TYPES.MESSAGE_SUBSCRIPTION.value),
  /**
   * Whether the partition has stopped waiting for the element to acknowledge its message, so that later messages can proceed (ADR
   * 106).
   */
  isSkipped: field.boolean(false, STORED_ONLY_SINCE_1_1),
}));
export type MessageSubscription = Infer<typeof messageSubscription>;

/**
 * Returns whether a message is meant for an inbound connector element. The fingerprint is a hash of that element's properties
 * (ADR 160).
 */
type Accepts = (fingerprint: string) => boolean;

/** The index of subscriptions that wait for an acknowledgement has a single group, and this is its ID. */
const CORRELATING = 1;

export class MessageSubscriptions {
  readonly table: Table<MessageSubscription>;
  readonly ended: EndedSubscriptions;
  readonly #byElement = new UniqueIndex<MessageSubscription>(({ value }) => ({
    scopeKey: value.elementInstanceKey,
    name: value.messageName,
  }));
  readonly #waiting = new GroupHeadsIndex<MessageSubscription>(({ correlating, value }) =>
    correlating
      ? undefined
      : { group: addressText(value), subgroup: value.bpmnProcessId, order: value.elementInstanceKey },
  );
  readonly #waitingWithId = new GroupHeadsIndex<MessageSubscription>(({ correlating, value }) =>
    correlating || value.businessId === ''
      ? undefined
      : {
          group: addressTextWithId(value, value.businessId),
          subgroup: value.bpmnProcessId,
          order: value.elementInstanceKey,
        },
  );
  readonly #correlating = new GroupIndex<MessageSubscription, number>(({ correlating }) =>
    correlating ? CORRELATING : undefined,
  );
  readonly #inFlight: GroupHeadsIndex<MessageSubscription>;

  constructor(tables: TableSet, ownPartitionId: number) {
    this.ended = new EndedSubscriptions(ownPartitionId);
    this.#inFlight = new GroupHeadsIndex(({ key, correlating, isSkipped, value }) =>
      !correlating || isSkipped || partitionOfKey(value.processInstanceKey) === ownPartitionId
        ? undefined
        : {
            group: queueText(value),
            subgroup: `${value.bpmnProcessId} ${value.interrupting} ${value.messageName}`,
            order: key,
          },
    );
    this.table = tables.table('message-subscriptions', entityCodec(messageSubscription), [
      this.#byElement,
      this.#waiting,
      this.#correlating,
      this.#waitingWithId,
      this.#inFlight,
    ]);
  }

  find(elementInstanceKey: Key, messageName: string): MessageSubscription | undefined {
    return this.table.find(this.#byElement.find(elementInstanceKey, messageName));
  }

  /**
   * Returns, for each process, its oldest subscription that waits for a message with this address. The list is ordered by element
   * instance key.
   * @param businessId the message's business id; if it is empty, the business ids of the subscriptions are ignored
   */
  firstWaitingOfEachProcess(
    address: MessageAddress,
    businessId: string,
    accepts: Accepts = () => true,
  ): readonly MessageSubscription[] {
    const [index, group] = this.#waitingFor(address, businessId);
    return index.headsOf(group).flatMap((key) => {
      const head = this.table.find(key);
      if (head === undefined || accepts(head.value.fingerprint)) return head ?? [];
      return this.firstWaitingOf(address, businessId, head.value.bpmnProcessId, accepts) ?? [];
    });
  }

  firstWaitingOf(
    address: MessageAddress,
    businessId: string,
    bpmnProcessId: string,
    accepts: Accepts,
  ): MessageSubscription | undefined {
    const [index, group] = this.#waitingFor(address, businessId);
    for (const key of index.keysOf(group, bpmnProcessId)) {
      const subscription = this.table.find(key);
      if (subscription !== undefined && accepts(subscription.value.fingerprint)) return subscription;
    }
    return undefined;
  }

  #waitingFor(
    address: MessageAddress,
    businessId: string,
  ): readonly [index: GroupHeadsIndex<MessageSubscription>, group: string] {
    return businessId === ''
      ? [this.#waiting, addressText(address)]
      : [this.#waitingWithId, addressTextWithId(address, businessId)];
  }

  /**
   * Returns the subscriptions whose acknowledgement of a message is still awaited from another partition. It returns one for each
   * process, message name and value of `interrupting`.
   */
  inFlight(address: QueueAddress): readonly MessageSubscription[] {
    return this.#inFlight.headsOf(queueText(address)).flatMap((key) => this.table.find(key) ?? []);
  }

  /** Yields the subscriptions whose element has not acknowledged its message yet, ascending by key. */
  *correlating(): Generator<MessageSubscription, void, undefined> {
    for (const key of this.#correlating.keysOf(CORRELATING)) {
      const subscription = this.table.find(key);
      if (subscription !== undefined) yield subscription;
    }
  }

  /**
   * Yields the waiting subscriptions that may be obsolete, because a repeated or delayed command may have reopened them after
   * they had ended (see ended-subscriptions.ts).
   */
  *doubted(): Generator<MessageSubscription, void, undefined> {
    for (const key of this.ended.doubted((doubted) => this.table.get(doubted)?.correlating === false)) {
      const subscription = this.table.get(key);
      if (subscription !== undefined) yield subscription;
    }
  }
}
