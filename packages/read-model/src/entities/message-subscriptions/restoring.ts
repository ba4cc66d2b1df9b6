/** Restores open message subscriptions. A subscription that the engine no longer has is deleted. */
import { endOlderRows } from '../../restoring/older-file/merge-statements.js';
import type { Restoration } from '../../restoring/restoration.js';
import { HISTORY, type Restoring } from '../../restoring/restoring.js';
import { applyMessageStartEventSubscription, applyProcessMessageSubscription } from './projection.js';
import { type MessageSubscriptionTables, SUBSCRIPTION_STATES } from './row.js';

const DELETED = SUBSCRIPTION_STATES.indexOf('DELETED');

export const MESSAGE_SUBSCRIPTION_RESTORING: Restoring<MessageSubscriptionTables> = {
  fromState: restoreMessageSubscriptions,
  olderRows: { messageSubscriptions: HISTORY },
  trimOlderFile: (older, nowMs) =>
    endOlderRows(
      older,
      'messageSubscriptions',
      'isOpen = 1',
      `state = ${DELETED}, isOpen = 0, updatedMs = ${nowMs}`,
    ),
};

async function restoreMessageSubscriptions(restoration: Restoration): Promise<void> {
  const { tables, running, nowMs } = restoration;
  const { messageSubscriptions } = tables;
  const isOpen = (key: number): boolean => messageSubscriptions.find(key)?.isOpen === 1;
  await restoration.each(running.messageSubscriptions, (entry) => {
    if (!isOpen(entry.key)) applyProcessMessageSubscription(tables, restoration.eventOf(entry, 'CREATED'));
  });
  await restoration.each(running.messageStartEventSubscriptions, (entry) => {
    if (!isOpen(entry.key)) applyMessageStartEventSubscription(tables, restoration.eventOf(entry, 'CREATED'));
  });
  const has = (key: number): boolean =>
    running.messageSubscriptions.has(key) || running.messageStartEventSubscriptions.has(key);
  for await (const key of restoration.endedUnseen('messageSubscriptions', 'isOpen = 1', { has })) {
    const row = messageSubscriptions.find(key);
    if (row !== undefined) messageSubscriptions.change(row, { state: DELETED, isOpen: 0, updatedMs: nowMs });
  }
}
