/**
 * Derives which buffered messages a process has received through the migration of an instance. A process receives each buffered
 * message only once, and a migration copies the "received" marks from the old process to the new one. Those events are not
 * exported (spec 30 §8.5), so this reader assumes the copy, and reports that assumption.
 */
import { type Key, keyToText, partitionOfKey, type ValueOf } from '@grevy/protocol';
import type { Finding } from '../../bundle/bundle-item.js';
import { finding } from '../findings.js';
import type { FoldedState } from './folded-state.js';

/** A migrated instance's message subscription, with the id of the process that the instance was migrated to. */
type Receiver = Pick<
  ValueOf<'MESSAGE_SUBSCRIPTION'>,
  'tenantId' | 'messageName' | 'correlationKey' | 'processInstanceKey' | 'bpmnProcessId'
>;

export function markMessage(
  { messages, global }: FoldedState,
  key: Key,
  bpmnProcessId: string,
  hasReceived: boolean,
): void {
  const message = messages.get(key);
  if (message === undefined || message.correlatedProcessIds.includes(bpmnProcessId) === hasReceived) return;
  const others = message.correlatedProcessIds.filter((id) => id !== bpmnProcessId);
  messages.set(key, { ...message, correlatedProcessIds: hasReceived ? [...others, bpmnProcessId] : others });
  const { correlationKey } = message.value;
  global.receivedMessages.set(
    correlationKey,
    (global.receivedMessages.get(correlationKey) ?? new Set<Key>()).add(key),
  );
}

export function removeMessage({ messages, global }: FoldedState, key: Key): void {
  const correlationKey = messages.get(key)?.value.correlationKey;
  if (correlationKey === undefined) return;
  messages.delete(key);
  global.derivedReceipts.delete(key);
  const received = global.receivedMessages.get(correlationKey);
  received?.delete(key);
  if (received?.size === 0) global.receivedMessages.delete(correlationKey);
}

export function migrateReceipts(state: FoldedState, sourceProcessId: string, receiver: Receiver): void {
  const { receivedMessages, derivedReceipts } = state.global;
  const { tenantId, messageName, correlationKey, processInstanceKey, bpmnProcessId } = receiver;
  if (sourceProcessId === bpmnProcessId) return;
  for (const key of receivedMessages.get(correlationKey) ?? []) {
    const message = state.messages.get(key);
    if (message?.value.name !== messageName || message.value.tenantId !== tenantId) continue;
    const ids = message.correlatedProcessIds;
    if (!ids.includes(sourceProcessId) || (ids.includes(bpmnProcessId) && !derivedReceipts.has(key)))
      continue;
    markMessage(state, key, bpmnProcessId, true);
    derivedReceipts.set(key, (derivedReceipts.get(key) ?? new Set<Key>()).add(processInstanceKey));
  }
}

/**
 * Handles the migration of an instance that was started by a message and holds the lock on its correlation key. Every buffered
 * start message that the old process has received is marked as received by the new process too. The message names come from the
 * message start events of both processes.
 */
export function migrateStartReceipts(
  state: FoldedState,
  sourceProcessId: string,
  migrated: ValueOf<'PROCESS_INSTANCE'>,
): void {
  const correlationKey = state.instances.instance(migrated.processInstanceKey)?.lockedCorrelationKey;
  if (correlationKey === undefined || sourceProcessId === migrated.bpmnProcessId) return;
  for (const [key, { tenantId, bpmnProcessId, messageName }] of state.global.messageStarts)
    if (
      partitionOfKey(key) === partitionOfKey(migrated.processInstanceKey) &&
      tenantId === migrated.tenantId &&
      [sourceProcessId, migrated.bpmnProcessId].includes(bpmnProcessId)
    )
      migrateReceipts(state, sourceProcessId, { ...migrated, messageName, correlationKey });
}

/**
 * The exported records do not show whether a migrated instance has already received a buffered message, so the import assumes
 * that it has. This function reports each such assumption as a finding. The finding is attached to the instance if the instance
 * is still running.
 * @returns the findings for instances that have ended
 */
export function reportDerivedReceipts({ instances, global }: FoldedState): readonly Finding[] {
  const findings: Finding[] = [];
  for (const [messageKey, instanceKeys] of global.derivedReceipts)
    for (const key of instanceKeys) {
      const reason = `Records do not show whether the buffered message ${keyToText(messageKey)} can still reach the process to which ${keyToText(key)} was migrated. It counts as received.`;
      if (instances.instance(key) === undefined) findings.push(finding('derived-receipt', reason));
      else instances.report(key, 'derived-receipt', reason);
    }
  return findings;
}
