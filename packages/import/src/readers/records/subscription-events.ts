/** Folds the events of timers, messages and subscriptions (spec 12 §12.3, spec 30 §1 and §3). */
import { INSTANCE_ENTRIES, NO_KEY, partitionOfKey } from '@grevy/protocol';
import { changeElement, deleteEntry, entriesOfType, getEntry, putEntry } from '../running-instances.js';
import type { EventOf, FoldedState } from './folded-state.js';
import { markMessage, migrateReceipts, removeMessage } from './message-receipts.js';

export function foldTimer(
  { instances, resources }: FoldedState,
  { key, intent, value, timestamp }: EventOf<'TIMER'>,
): void {
  const { startTimers } = resources.data;
  if (intent === 'TRIGGERED' || intent === 'CANCELED') {
    startTimers.delete(key);
    return deleteEntry(instances.element(value.elementInstanceKey), 'TIMER', key);
  }
  if (value.elementInstanceKey === NO_KEY) {
    startTimers.set(key, { key, createdMs: timestamp, value });
    return;
  }
  const element = instances.ensureElement(value.elementInstanceKey, value.processInstanceKey);
  const createdMs = getEntry(element, 'TIMER', key)?.createdMs ?? timestamp;
  putEntry(element, { type: 'TIMER', value: { key, createdMs, value } });
}

export function foldMessage(state: FoldedState, { key, intent, value, timestamp }: EventOf<'MESSAGE'>): void {
  if (intent === 'EXPIRED') removeMessage(state, key);
  else if (value.timeToLive > 0)
    state.messages.set(key, { key, createdMs: timestamp, value, correlatedProcessIds: [] });
}

/**
 * Folds the message partition's side of a subscription. It is joined with its instance only after all partitions have been read.
 */
export function foldMessageSubscription(state: FoldedState, event: EventOf<'MESSAGE_SUBSCRIPTION'>): void {
  const { key, intent, value, partitionId } = event;
  const { processInstanceKey, elementInstanceKey, messageName, correlationKey, bpmnProcessId } = value;
  const { messageSides } = state.global;
  // The subscription is identified without its key, because a REJECTED event has no key.
  const id = `${partitionId} ${elementInstanceKey} ${messageName}`;
  if (intent === 'CORRELATING' || intent === 'REJECTED')
    markMessage(state, value.messageKey, bpmnProcessId, intent === 'CORRELATING');
  if (intent === 'DELETED' || intent === 'REJECTED' || (intent === 'CORRELATED' && value.interrupting)) {
    messageSides.delete(id);
  } else if (intent === 'CREATED' || intent === 'CORRELATING' || intent === 'CORRELATED') {
    const isCorrelating = intent === 'CORRELATING';
    messageSides.set(id, {
      key,
      processInstanceKey,
      elementInstanceKey,
      messageName,
      correlationKey,
      isCorrelating,
      bpmnProcessId,
    });
  } else if (intent === 'MIGRATED') {
    const side = messageSides.get(id);
    if (side === undefined) return;
    migrateReceipts(state, side.bpmnProcessId, value);
    messageSides.set(id, { ...side, bpmnProcessId });
  }
}

export function foldMessageStart(
  state: FoldedState,
  { key, intent, value }: EventOf<'MESSAGE_START_EVENT_SUBSCRIPTION'>,
): void {
  if (intent === 'CREATED') state.global.messageStarts.set(key, value);
  if (intent === 'DELETED') state.global.messageStarts.delete(key);
  if (intent !== 'CORRELATED') return;
  markMessage(state, value.messageKey, value.bpmnProcessId, true);
  if (value.correlationKey !== '' && partitionOfKey(value.processInstanceKey) > 0)
    state.instances.ensureInstance(value.processInstanceKey).lockedCorrelationKey = value.correlationKey;
}

export function foldProcessMessageSubscription(
  { instances }: FoldedState,
  { key, intent, value, timestamp }: EventOf<'PROCESS_MESSAGE_SUBSCRIPTION'>,
): void {
  if (intent === 'CREATING') {
    const element = instances.ensureElement(value.elementInstanceKey, value.processInstanceKey);
    const opening = (instances.ensureInstance(value.processInstanceKey).openingSubscriptionKeys ??=
      new Set());
    // If two events of one element wait for the same message name, the second subscription replaces the first.
    for (const other of entriesOfType(element, 'MESSAGE_SUBSCRIPTION')) {
      if (other.value.messageName !== value.messageName) continue;
      deleteEntry(element, 'MESSAGE_SUBSCRIPTION', other.key);
      opening.delete(other.key);
    }
    opening.add(key);
    const entry = INSTANCE_ENTRIES.MESSAGE_SUBSCRIPTION.create({ key, createdMs: timestamp, value });
    return putEntry(element, { type: 'MESSAGE_SUBSCRIPTION', value: entry });
  }
  if (intent !== 'MIGRATED')
    instances.instance(value.processInstanceKey)?.openingSubscriptionKeys?.delete(key);
  const element = instances.element(value.elementInstanceKey);
  const known = getEntry(element, 'MESSAGE_SUBSCRIPTION', key);
  if (element === undefined || known === undefined) return;
  if (intent === 'DELETING' || intent === 'DELETED' || (intent === 'CORRELATED' && value.interrupting))
    deleteEntry(element, 'MESSAGE_SUBSCRIPTION', key);
  else putEntry(element, { type: 'MESSAGE_SUBSCRIPTION', value: { ...known, value } });
}

/** Folds a signal subscription. Subscriptions of start events are ignored, because they follow from their definitions. */
export function foldSignalSubscription(
  { instances }: FoldedState,
  { key, intent, value, timestamp }: EventOf<'SIGNAL_SUBSCRIPTION'>,
): void {
  const element = instances.element(value.catchEventInstanceKey);
  if (element === undefined) return;
  const createdMs = getEntry(element, 'SIGNAL_SUBSCRIPTION', key)?.createdMs ?? timestamp;
  for (const other of entriesOfType(element, 'SIGNAL_SUBSCRIPTION')) {
    const isReplaced = intent === 'CREATED' && other.value.signalName === value.signalName;
    if (isReplaced || other.key === key) deleteEntry(element, 'SIGNAL_SUBSCRIPTION', other.key);
  }
  if (intent !== 'DELETED')
    putEntry(element, { type: 'SIGNAL_SUBSCRIPTION', value: { key, createdMs, value } });
}

export function foldConditionalSubscription(
  { instances }: FoldedState,
  { key, intent, value, timestamp }: EventOf<'CONDITIONAL_SUBSCRIPTION'>,
): void {
  const element = instances.element(value.elementInstanceKey);
  if (element === undefined) return;
  const root = instances.element(value.processInstanceKey);
  if (intent === 'TRIGGERED')
    changeElement(root, { conditionalTriggers: (root?.instance?.conditionalTriggers ?? 0) + 1 });
  const createdMs = getEntry(element, 'CONDITIONAL_SUBSCRIPTION', key)?.createdMs ?? timestamp;
  if (intent === 'CREATED' || intent === 'MIGRATED')
    putEntry(element, { type: 'CONDITIONAL_SUBSCRIPTION', value: { key, createdMs, value } });
  else if (intent === 'DELETED' || value.interrupting) deleteEntry(element, 'CONDITIONAL_SUBSCRIPTION', key);
}

/**
 * Folds a compensation subscription. It is stored with the process instance, because it outlives its activity and often that
 * activity's scope.
 */
export function foldCompensationSubscription(
  { instances }: FoldedState,
  { key, intent, value, timestamp }: EventOf<'COMPENSATION_SUBSCRIPTION'>,
): void {
  const root = instances.element(value.processInstanceKey);
  if (root === undefined) return;
  const createdMs = getEntry(root, 'COMPENSATION_SUBSCRIPTION', key)?.createdMs ?? timestamp;
  if (intent === 'COMPLETED' || intent === 'DELETED') deleteEntry(root, 'COMPENSATION_SUBSCRIPTION', key);
  else putEntry(root, { type: 'COMPENSATION_SUBSCRIPTION', value: { key, createdMs, value } });
}
