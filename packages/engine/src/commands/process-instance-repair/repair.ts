/**
 * A migration or modification whose records do not fit into one batch is validated as a whole, and then applied in parts (ADR
 * 271). The state of such an unfinished change is called a repair.
 * Invariants:
 * 1. The process instance is suspended as long as it has a repair, so no token moves between two parts.
 * 2. The client gets its response after the last part.
 */
import {
  type Key,
  type ProcessInstanceRepairValue as Repair,
  type ResponseRecord,
  VALUE_TYPES,
} from '@grevy/protocol';
import type { Processing } from '../../kernel/processing.js';
import { REPAIR_PART_SIZE } from '../../limits.js';
import { type ElementInstance, isTerminating } from '../../state/element-instance.js';
import { RESUMING, SUSPENDING } from '../process-instance-suspension/change.js';

const BY_THE_ENGINE = { actor: '', includesCalledInstances: false };

/** Whether a repair can be applied in parts. That requires a suspension, which is impossible for a terminating instance. */
export function canRepairInParts(instance: ElementInstance): boolean {
  return !isTerminating(instance);
}

/**
 * Suspends the instance and starts a repair, which applies a large migration or modification in parts. If an earlier repair has
 * failed, the new request continues where that one stopped.
 */
export function startRepair(
  processing: Processing,
  instance: ElementInstance,
  request: Repair['request'],
  response: ResponseRecord,
): void {
  const { suspensions } = processing.state;
  const wasSuspended = suspensions.has(instance.key);
  if (!wasSuspended) SUSPENDING.write(processing, instance, BY_THE_ENGINE);
  const key = processing.newKey();
  processing.awaitResult(key, [], { response });
  const repair = {
    ...referenceTo(instance.key),
    sourceDefinitionKey: instance.value.processDefinitionKey,
    wasSuspended,
    ...suspensions.repairs.get(instance.key),
    request,
    partSize: REPAIR_PART_SIZE,
    hasFailed: false,
  };
  requestNextPart(processing, key, repair);
}

export function requestNextPart(processing: Processing, key: Key, repair: Repair): void {
  const { processInstanceKey } = repair;
  if (repair !== processing.state.suspensions.repairs.get(processInstanceKey))
    processing.event('PROCESS_INSTANCE_REPAIR', 'UPDATED', key, repair);
  processing.followUpInNextBatch('PROCESS_INSTANCE_REPAIR', 'CONTINUE', key, referenceTo(processInstanceKey));
}

export function endRepair(
  processing: Processing,
  key: Key,
  { processInstanceKey, wasSuspended }: Repair,
): void {
  const instance = processing.state.elementInstances.get(processInstanceKey);
  // The modification may have terminated the whole instance. Its repair state has then been removed with it, so nothing is left
  // to end.
  if (instance === undefined) return;
  processing.event('PROCESS_INSTANCE_REPAIR', 'ENDED', key, referenceTo(processInstanceKey));
  if (!wasSuspended) RESUMING.write(processing, instance, BY_THE_ENGINE);
}

/**
 * Whether the current part of a large migration or modification must end here. Half of the batch is kept free, because the size
 * of the next element's records is not known.
 */
export function isPartFull(
  { batch, environment }: Processing,
  { partSize }: Repair,
  elementCount: number,
): boolean {
  return elementCount >= partSize || !batch.hasCapacityFor(environment.limits.maxBatchBytes / 2);
}

export function referenceTo(processInstanceKey: Key): Repair {
  return VALUE_TYPES.PROCESS_INSTANCE_REPAIR.value.create({ processInstanceKey });
}
