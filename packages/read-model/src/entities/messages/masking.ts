/**
 * Masks the correlation keys and IDs of messages. They are hidden by default, because they may contain the value of a masked
 * variable. If a message reached a process instance or narrowly missed it, they are compared with that instance's masked values,
 * and are shown if they contain none. A key that the caller has searched for is shown too.
 */
import type { ListedMessage, MessageOverview } from '@grevy/api';
import type { NearMiss, Subscription } from '@grevy/api/near-misses';
import { HIDDEN_TEXT } from '../../masking/masked-names.js';
import type { Masking } from '../../masking/masking.js';

type Miss = NearMiss<ListedMessage>;

/**
 * Masks the correlation keys and the ids in an overview of messages.
 * @param searchedKey the correlation key that the user searched for, if any. Entries whose key is masked are then left out,
 * because finding them would confirm that the user has guessed the key.
 */
export async function maskMessageOverview(
  overview: MessageOverview,
  searchedKey: string | undefined,
  masking: Masking,
): Promise<MessageOverview> {
  const misses = [...overview.messages, ...overview.subscriptions].flatMap(({ nearMisses }) => nearMisses);
  const subscriptions = [...overview.subscriptions, ...misses.map(({ subscription }) => subscription)];
  const masked = await masking.ofEach(subscriptions, ({ processInstanceKey }) => processInstanceKey);
  const maskedSubscriptions = new Map(subscriptions.map((each, index) => [each, masked[index]]));
  const shown = (subscription: Subscription) => maskedSubscriptions.get(subscription) ?? subscription;
  const hasMaskedKey = (subscription: Subscription) =>
    shown(subscription).correlationKey !== subscription.correlationKey;

  const { secret, known } = await classifyKeys(overview.messages, misses, masking);
  for (const { message, subscription } of misses) {
    // If a message almost matches a subscription whose key is masked, hide the message's key too. It may be another spelling of
    // the masked value, which masking would not recognize.
    if (hasMaskedKey(subscription)) secret.add(message.correlationKey);
  }
  const maskMessage = (message: ListedMessage): ListedMessage => {
    const { correlationKey: key, messageId } = message;
    if (known.has(key) && !secret.has(key)) return message;
    const isShown = key === '' || (key === searchedKey && !secret.has(key));
    return { ...message, correlationKey: isShown ? key : HIDDEN_TEXT, messageId: messageId && HIDDEN_TEXT };
  };
  const maskMiss = ({ message, subscription, reasons }: Miss): Miss => ({
    message: maskMessage(message),
    subscription: shown(subscription),
    reasons,
  });
  const isSearch = searchedKey !== undefined;
  return {
    ...overview,
    messages: overview.messages
      .filter(({ correlationKey }) => !(isSearch && secret.has(correlationKey)))
      .map((message) => ({ ...maskMessage(message), nearMisses: message.nearMisses.map(maskMiss) })),
    subscriptions: overview.subscriptions
      .filter((subscription) => !(isSearch && hasMaskedKey(subscription)))
      .map((each) => ({ ...shown(each), nearMisses: each.nearMisses.map(maskMiss) })),
  };
}

/**
 * Sorts the correlation keys of messages into two sets. `known` has a key if its message reached a process instance, or narrowly
 * missed one of its subscriptions. `secret` has a key if the key or the message ID contains a masked value of that instance.
 */
async function classifyKeys(messages: readonly ListedMessage[], misses: readonly Miss[], masking: Masking) {
  const meetings = [
    ...[...messages, ...misses.map(({ message }) => message)].flatMap((message) =>
      message.receivers.map(({ processInstanceKey }) => ({ message, processInstanceKey })),
    ),
    ...misses.flatMap(({ message, subscription: { processInstanceKey } }) =>
      processInstanceKey === null ? [] : [{ message, processInstanceKey }],
    ),
  ].map(({ message: { correlationKey, messageId }, processInstanceKey }) => ({
    key: correlationKey,
    text: `${correlationKey} ${messageId}`,
    processInstanceKey,
  }));
  const masked = await masking.ofEach(meetings, ({ processInstanceKey }) => processInstanceKey);
  return {
    known: new Set(meetings.map(({ key }) => key)),
    secret: new Set(meetings.filter(({ text }, index) => masked[index]?.text !== text).map(({ key }) => key)),
  };
}
