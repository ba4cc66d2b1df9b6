/** Validates a buffered message or a start lock (spec 37 §3, rule 4). */
import {
  correlationKeyOfEntry,
  NO_KEY,
  partitionOfKey,
  subscriptionPartition,
  type MessageEntry,
} from '@grevy/protocol';
import type { Processing } from '../../kernel/processing.js';
import { Findings } from '../findings.js';
import { areDates, isTenantId, keyViolation } from './source-values.js';

/**
 * Validates an imported buffered message, or a message start event's lock on a correlation key, and returns the findings.
 * @param knowsInstances whether the imported process instances are in the state; false in a dry run, which stores none
 */
export function checkMessage(
  { state, environment }: Processing,
  entry: MessageEntry,
  knowsInstances = true,
): Findings {
  const findings = new Findings();
  const { type, value } = entry;
  const key = type === 'START_LOCK' ? value.processInstanceKey : value.key;
  const subject = type === 'START_LOCK' ? 'The start lock of' : 'The message';
  const partitionId = subscriptionPartition(correlationKeyOfEntry(entry), environment.partitionCount);
  const violation = keyViolation(state, key);

  if (violation !== undefined) {
    findings.add('invalid-key', subject, key, violation);
  } else if (partitionId !== environment.partitionId) {
    findings.add('routing-differs', subject, key, `belongs to partition ${partitionId}`);
  } else if (type === 'BUFFERED_MESSAGE') {
    const { deadline, timeToLive, tenantId } = value.value;
    if (state.messages.table.has(key))
      findings.add('key-taken', subject, key, 'has a key that is already in use');
    else if (!isTenantId(tenantId))
      findings.add('inconsistent-entry', subject, key, 'has an invalid tenant id');
    else if (
      Math.min(deadline, timeToLive) <= 0 ||
      value.createdMs < 0 ||
      !areDates(deadline, value.createdMs)
    )
      findings.add(
        'inconsistent-entry',
        subject,
        key,
        'has an impossible deadline, time to live or publication time',
      );
  } else if (partitionOfKey(key) !== partitionId) {
    // A process instance that a message started holds a lock on the message's correlation key. Only the end of that instance
    // removes the lock, so both must be on the same partition.
    findings.add(
      'routing-differs',
      subject,
      key,
      `guards a correlation key of partition ${partitionId}, where its instance is not`,
    );
  } else if (knowsInstances) {
    const instance = state.elementInstances.get(key)?.value;
    if (
      instance?.processInstanceKey !== key ||
      instance.parentProcessInstanceKey !== NO_KEY ||
      instance.bpmnProcessId !== value.bpmnProcessId
    )
      findings.add(
        'inconsistent-entry',
        subject,
        key,
        `needs a running root instance of '${value.bpmnProcessId}'`,
      );
  }
  return findings;
}
