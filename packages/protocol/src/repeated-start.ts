/** The rules for idempotent starts of process instances, which gateways, partitions and the read model share (ADR 120). */
import { type Key, keyToText } from './key.js';
import type { AnyRecord } from './record.js';
import type { ProcessInstanceCreationValue } from './values/process-instance-creation.js';

/**
 * Returns the string whose hash selects the partition for a new process instance, or undefined if any partition will do. Only
 * that partition knows whether the business ID or the idempotency key is already in use.
 */
export function routingKeyOfStart({
  businessId,
  idempotencyHash,
  restart,
}: Pick<ProcessInstanceCreationValue, 'businessId' | 'idempotencyHash'> &
  Partial<Pick<ProcessInstanceCreationValue, 'restart'>>): string | undefined {
  // A lock on a correlation key works only on the partition that gets the messages with that key.
  if (restart !== undefined && restart.correlationKey !== '') return restart.correlationKey;
  if (businessId !== '') return businessId;
  return idempotencyHash === '' ? undefined : idempotencyHash;
}

const REPETITION = 'The request repeats the start of process instance';

/** Returns the rejection reason that the log records for a repeated start. The client gets the original response instead. */
export function repetitionReason(processInstanceKey: Key): string {
  return `${REPETITION} '${keyToText(processInstanceKey)}'`;
}

export function isRepeatedStart({ rejectionType, rejectionReason }: AnyRecord): boolean {
  return rejectionType === 'ALREADY_EXISTS' && rejectionReason.startsWith(REPETITION);
}
