/**
 * Makes the start of an instance idempotent (spec 30 §7.5, ADR 120). This module does not interpret the hashes of the idempotency
 * key and the request, so any command that starts an instance can supply them.
 * Invariant: a key is stored in the batch that creates its instance, so a rejected start stores no key.
 */
import { type IdempotencyKeyValue, type Key, repetitionReason, VALUE_TYPES } from '@grevy/protocol';
import type { Processing } from '../../kernel/processing.js';
import { DEFAULT_IDEMPOTENCY_KEY_RETENTION_MS } from '../../limits.js';

export type StartHashes = Pick<IdempotencyKeyValue, 'idempotencyHash' | 'requestHash'>;

export type StartedInstance = Pick<
  IdempotencyKeyValue,
  'tenantId' | 'bpmnProcessId' | 'processDefinitionKey' | 'version' | 'processInstanceKey'
>;

/**
 * Identifies a request to start a process instance. The process is given by its ID, or else by the key of any of its versions.
 */
type RequestedStart = Pick<
  IdempotencyKeyValue,
  'idempotencyHash' | 'tenantId' | 'bpmnProcessId' | 'processDefinitionKey'
>;

/** Returns the earlier start of this process with the same idempotency key. Its instance or definition may no longer exist. */
export function earlierStart(
  { state, now }: Processing,
  start: RequestedStart,
): IdempotencyKeyValue | undefined {
  if (start.idempotencyHash === '') return undefined;
  const taken = state.idempotencyKeys.takenWith(start, now);
  const { processDefinitionKey } = start;
  const bpmnProcessId =
    start.bpmnProcessId === ''
      ? state.processDefinitions.get(processDefinitionKey)?.value.bpmnProcessId
      : start.bpmnProcessId;
  return taken.find((each) =>
    bpmnProcessId === undefined
      ? each.processDefinitionKey === processDefinitionKey
      : each.bpmnProcessId === bpmnProcessId,
  );
}

export function takeIdempotencyKey(
  processing: Processing,
  { idempotencyHash, requestHash }: StartHashes,
  { tenantId, bpmnProcessId, processDefinitionKey, version, processInstanceKey }: StartedInstance,
  retentionMs = processing.environment.idempotencyKeyRetentionMs ?? DEFAULT_IDEMPOTENCY_KEY_RETENTION_MS,
): void {
  if (idempotencyHash === '') return;
  const taken = VALUE_TYPES.IDEMPOTENCY_KEY.value.create({
    idempotencyHash,
    requestHash,
    tenantId,
    bpmnProcessId,
    processDefinitionKey,
    version,
    processInstanceKey,
    deadline: processing.now + retentionMs,
  });
  processing.newEvent('IDEMPOTENCY_KEY', 'TAKEN', taken);
}

/** Logs a repeated start as a rejection, so that it is not counted as a second start. The caller responds to the client. */
export function recordRepetition(processing: Processing, processInstanceKey: Key): void {
  processing.reject('ALREADY_EXISTS', repetitionReason(processInstanceKey));
}
