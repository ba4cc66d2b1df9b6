/**
 * The expected batch operations and their items (spec 20 §11). When the cluster is idle, all partitions agree on an operation's
 * state.
 */
import { type BatchOperationItem, type Key, keyToText, NO_KEY, type RecordOf } from '@grevy/protocol';
import type { Entity } from '../entity.js';
import type { History } from '../history.js';
import { dateOf, groupsOf, type Item, textOrNull } from '../item.js';
import { instanceFields } from './scopes.js';

const STATE_AFTER: Readonly<Record<string, string>> = { STARTED: 'ACTIVE', RESUMED: 'ACTIVE' };
const END_STATES = ['COMPLETED', 'CANCELED', 'FAILED'];

export const BATCH_OPERATIONS: Entity = {
  id: ['batchOperationKey'],
  key: 'batchOperationKey',
  itemsOf: (history) =>
    history.lifeCyclesOf('BATCH_OPERATION_CREATION').map((events) => {
      const [{ key, value }] = events;
      const changes = changesOf(history, key);
      const state = stateOf(history, key);
      const items = history
        .computed(everyItemOf)
        .filter(({ batchOperationKey }) => batchOperationKey === keyToText(key));
      const failure = changes.find(({ intent }) => intent === 'FAILED')?.value;
      return {
        batchOperationKey: keyToText(key),
        batchOperationType: value.batchOperationType,
        operationType: value.batchOperationType,
        state,
        actorType: value.senderKind === 'none' ? null : value.senderKind.toUpperCase(),
        actorId: textOrNull(value.senderName),
        startDate: dateOf(Math.min(...events.map(({ timestamp }) => timestamp))),
        endDate: END_STATES.includes(state)
          ? dateOf(Math.max(...changes.map(({ timestamp }) => timestamp)))
          : null,
        operationsTotalCount: items.length,
        operationsCompletedCount: items.filter((item) => item['state'] === 'COMPLETED').length,
        operationsFailedCount: items.filter((item) => item['state'] === 'FAILED').length,
        errors:
          failure === undefined
            ? []
            : [
                {
                  partitionId: failure.partitionId || 1,
                  type: 'QUERY_FAILED',
                  message: failure.errorMessage,
                },
              ],
      };
    }),
};

function changesOf(history: History, key: Key): readonly RecordOf<'BATCH_OPERATION_LIFECYCLE_MANAGEMENT'>[] {
  return history
    .eventsOf('BATCH_OPERATION_LIFECYCLE_MANAGEMENT')
    .filter((event) => event.key === key && event.intent !== 'PARTITION_COMPLETED');
}

/** Returns the state of a batch operation according to partition 1, which decides it. */
function stateOf(history: History, key: Key): string {
  const intent =
    changesOf(history, key).findLast(({ partitionId }) => partitionId === 1)?.intent ?? 'CREATED';
  return STATE_AFTER[intent] ?? intent;
}

export const BATCH_OPERATION_ITEMS: Entity = {
  id: ['batchOperationKey', 'itemKey'],
  itemsOf: (history) => history.computed(everyItemOf).filter(({ isRemoved }) => isRemoved === false),
};

/**
 * Returns the items of all batch operations. Items that were removed with their instance's history are included, because their
 * operation still counts them.
 */
export function everyItemOf(history: History): readonly Item[] {
  return history.lifeCyclesOf('BATCH_OPERATION_CREATION').flatMap(([{ key, value }]) =>
    selectedItems(history, key).map((item) => {
      const isDeleted = history.isDeleted(item.processInstanceKey);
      return {
        ...instanceFields(history, isDeleted ? NO_KEY : item.processInstanceKey),
        ...outcomeOf(history, key, item),
        batchOperationKey: keyToText(key),
        operationType: value.batchOperationType,
        itemKey: itemKeyOf(item),
        processInstanceKey: keyToText(item.processInstanceKey),
        isRemoved: isDeleted && value.batchOperationType !== 'DELETE_PROCESS_INSTANCE',
      };
    }),
  );
}

/** Returns the items that the API lists for a batch operation. The messages of an erasure are not listed. */
function selectedItems(history: History, batchOperationKey: Key): readonly BatchOperationItem[] {
  const chunks = history.eventsOf('BATCH_OPERATION_CHUNK').filter(({ key }) => key === batchOperationKey);
  return groupsOf(
    chunks.flatMap(({ value }) => value.items).filter(({ messageType }) => messageType === 'NONE'),
    itemKeyOf,
  ).map(([item]) => item);
}

function itemKeyOf({
  itemKey,
  decisionNumber,
}: Pick<BatchOperationItem, 'itemKey' | 'decisionNumber'>): string {
  return keyToText(itemKey) + (decisionNumber > 0 ? `-${decisionNumber}` : '');
}

function outcomeOf(history: History, batchOperationKey: Key, item: BatchOperationItem): Item {
  const outcome = history
    .eventsOf('BATCH_OPERATION_EXECUTION')
    .find(({ key, value }) => key === batchOperationKey && itemKeyOf(value) === itemKeyOf(item));
  if (outcome === undefined) {
    const hasEnded = END_STATES.includes(stateOf(history, batchOperationKey));
    return { state: hasEnded ? 'CANCELED' : 'ACTIVE', processedDate: null, errorMessage: null };
  }
  const [first, ...later] = history
    .eventsOf('HISTORY_DELETION')
    .filter(({ value }) => value.resourceType === 'PROCESS_INSTANCE' && value.resourceKey === item.itemKey);
  const wasDeletedBefore =
    first !== undefined && later.some(({ value }) => value.batchOperationKey === batchOperationKey);
  const executed = wasDeletedBefore ? 'SKIPPED' : 'COMPLETED';
  return {
    state: outcome.intent === 'EXECUTED' ? executed : outcome.intent,
    processedDate: dateOf(outcome.timestamp),
    errorMessage: outcome.intent === 'FAILED' ? outcome.value.errorMessage : null,
  };
}
