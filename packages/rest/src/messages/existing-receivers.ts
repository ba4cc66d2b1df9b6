/**
 * Keeps deleted process instances out of the list of messages (ADR 125). Deleting an instance removes its messages only from the
 * read model of its own partition. In a cluster, a message may be stored on another partition, so the list is filtered here.
 */
import { type ListedMessage, MAX_PAGE_ITEMS, type MessageOverview } from '@grevy/api';
import type { Access } from '@grevy/protocol';
import type { SentMessage } from '@grevy/api/near-misses';
import type { ReadModel } from '@grevy/read-model';
import { isIn } from '../conditions.js';

/** Leaves out the receivers that no longer exist, and the messages that had no other receiver. */
export async function withExistingReceivers(
  overview: MessageOverview,
  readModel: ReadModel,
  access: Access,
): Promise<MessageOverview> {
  const missed = overview.subscriptions.flatMap(({ nearMisses }) => nearMisses.map(({ message }) => message));
  const receivers = [...overview.messages, ...missed].flatMap((message) => message.receivers);
  const existing = await existingInstances(
    [...new Set(receivers.map((each) => each.processInstanceKey))],
    readModel,
    access,
  );
  const remaining = <Message extends SentMessage | ListedMessage>(message: Message): readonly Message[] => {
    const kept = message.receivers.filter(({ processInstanceKey }) => existing.has(processInstanceKey));
    return kept.length === 0 && message.receivers.length > 0 ? [] : [{ ...message, receivers: kept }];
  };
  return {
    ...overview,
    messages: overview.messages.flatMap(remaining),
    subscriptions: overview.subscriptions.map((subscription) => ({
      ...subscription,
      nearMisses: subscription.nearMisses.flatMap((miss) =>
        remaining(miss.message).map((message) => ({ ...miss, message })),
      ),
    })),
  };
}

async function existingInstances(
  keys: readonly string[],
  readModel: ReadModel,
  access: Access,
): Promise<ReadonlySet<unknown>> {
  const existing = new Set<unknown>();
  for (let first = 0; first < keys.length; first += MAX_PAGE_ITEMS) {
    const filter = isIn('processInstanceKey', keys.slice(first, first + MAX_PAGE_ITEMS));
    const { items } = await readModel.search(
      'process-instances',
      { filter, sort: [], page: { kind: 'offset', from: 0, limit: MAX_PAGE_ITEMS } },
      access,
    );
    for (const { processInstanceKey } of items) existing.add(processInstanceKey);
  }
  return existing;
}
