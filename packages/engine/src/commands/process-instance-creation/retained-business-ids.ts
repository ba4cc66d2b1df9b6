/**
 * If a retention period is configured, starting an instance reserves its business id for that period, like an idempotency key
 * (spec 30 §7.5).
 */
import { keyToText, utf8Bytes, type ValueOf } from '@grevy/protocol';
import { sha256 } from '@noble/hashes/sha2.js';
import { bytesToHex } from '@noble/hashes/utils.js';
import {
  earlierStart,
  type StartedInstance,
  takeIdempotencyKey,
} from '../../behaviours/instances/idempotency-keys.js';
import type { Processing } from '../../kernel/processing.js';
import { Rejection } from '../../kernel/rejection.js';
import type { ProcessDefinition } from '../../state/process-definition.js';
import type { Conflict } from './conflict.js';

export function retainedBusinessIdConflict(
  processing: Processing,
  { value: definition }: ProcessDefinition,
  { businessId, restart }: ValueOf<'PROCESS_INSTANCE_CREATION'>,
): Conflict | undefined {
  if (!isRetained(processing, businessId)) return undefined;
  const { tenantId, bpmnProcessId, processDefinitionKey } = definition;
  const idempotencyHash = hashOf(businessId);
  const earlier = earlierStart(processing, {
    idempotencyHash,
    tenantId,
    bpmnProcessId,
    processDefinitionKey,
  });
  if (earlier === undefined) return undefined;
  // A restarted instance may reuse the business id of the instance that it replaces. After several restarts, several instances
  // have reserved the id, so the replaced instance is looked for among all of them.
  const holders = processing.state.idempotencyKeys.takenWith({ idempotencyHash, tenantId }, processing.now);
  if (holders.some(({ processInstanceKey }) => processInstanceKey === restart.sourceKey)) return undefined;
  const rejection = new Rejection(
    'ALREADY_EXISTS',
    `Expected to create an instance of process '${bpmnProcessId}' with business id '${businessId}', ` +
      `but an instance with this business id was started recently (key ${keyToText(earlier.processInstanceKey)})`,
  );
  return { conflict: 'BUSINESS_ID_TAKEN', otherKey: earlier.processInstanceKey, rejection };
}

export function retainBusinessId(
  processing: Processing,
  started: StartedInstance & { readonly businessId: string },
): void {
  if (!isRetained(processing, started.businessId)) return;
  const hashes = { idempotencyHash: hashOf(started.businessId), requestHash: '' };
  takeIdempotencyKey(processing, hashes, started, processing.environment.businessIdRetentionMs);
}

function isRetained({ environment }: Processing, businessId: string): boolean {
  return businessId !== '' && (environment.businessIdRetentionMs ?? 0) > 0;
}

/** Hashes a business id. The stored entry outlasts an erasure of the instance, so it must not contain the id itself. */
function hashOf(businessId: string): string {
  return bytesToHex(sha256(utf8Bytes(businessId)).subarray(0, 16));
}
