/**
 * Checks the uniqueness of business ids, assigns ids to running instances, and finds the id of a job (spec 30 §7.2, spec 36 §6).
 */
import { businessIdViolation } from '@grevy/bpmn';
import { keyToText, type JobValue, type Key, type ValueOf } from '@grevy/protocol';
import type { Processing } from '../../kernel/processing.js';
import { Rejection } from '../../kernel/rejection.js';
import type { ElementInstance } from '../../state/element-instance.js';
import type { EngineState } from '../../state/engine-state.js';

/**
 * Returns the instance that holds the business id, if ids must be unique. Checking this partition is enough, because gateways
 * send all creations with one business id to the same partition. A banned instance does not count, because it never ends and
 * would block the id forever.
 */
export function holderOfBusinessId(
  { state, environment }: Processing,
  { bpmnProcessId, tenantId }: { readonly bpmnProcessId: string; readonly tenantId: string },
  businessId: string,
  ignoredKeys: readonly Key[] = [],
): Key | undefined {
  if (businessId === '' || environment.enforcesUniqueBusinessIds !== true) return undefined;
  for (const key of state.businessIds.instancesWith({ tenantId, bpmnProcessId, businessId })) {
    if (!state.bannedInstances.has(key) && !ignoredKeys.includes(key)) return key;
  }
  return undefined;
}

/**
 * Returns the business id that the process instance had when the job was created, or an empty string if it had none (ADR 106).
 */
export function businessIdOfJob(state: EngineState, jobKey: Key, { processInstanceKey }: JobValue): string {
  const instance = state.elementInstances.get(processInstanceKey)?.value;
  return instance !== undefined && jobKey > instance.businessIdAssignmentKey ? instance.businessId : '';
}

/**
 * Returns a rejection if the instance cannot get the business id. Its current id is accepted, so that a request can be repeated.
 */
export function assignmentRejection(
  { environment }: Processing,
  { key, value }: ElementInstance,
  businessId: string,
): Rejection | undefined {
  const violation =
    businessId === '' ? 'Expected the business id not to be empty' : businessIdViolation(businessId);
  if (violation !== undefined) return new Rejection('INVALID_ARGUMENT', violation);
  const invalidState = (reason: string) =>
    new Rejection(
      'INVALID_STATE',
      `Expected to assign a business id to process instance '${keyToText(key)}', but ${reason}`,
    );
  if (environment.enforcesUniqueBusinessIds === true)
    return invalidState('business ids have to be unique, so an instance gets its id only when it is created');
  if (value.parentProcessInstanceKey > 0)
    return invalidState('it is a called instance, which gets its business id from its call activity');
  if (value.businessId !== '' && value.businessId !== businessId)
    return invalidState('it has another one already, which cannot be changed');
  return undefined;
}

/**
 * Writes the event ASSIGNED. If the instance already has this business id, the event reuses the key of the earlier assignment, or
 * has no key if the id was given at the instance's creation.
 */
export function assignBusinessId(
  processing: Processing,
  { value: instance }: ElementInstance,
  businessId: string,
): { readonly key: Key; readonly value: ValueOf<'PROCESS_INSTANCE_BUSINESS_ID'> } {
  const { processInstanceKey, bpmnProcessId, processDefinitionKey, tenantId } = instance;
  const key = instance.businessId === '' ? processing.newKey() : instance.businessIdAssignmentKey;
  const value = { businessId, processInstanceKey, bpmnProcessId, processDefinitionKey, tenantId };
  processing.event('PROCESS_INSTANCE_BUSINESS_ID', 'ASSIGNED', key, value);
  return { key, value };
}

/** Assigns the business id that a job completion carries. It runs before JOB COMPLETED, so that all later records have the id. */
export function assignBusinessIdOfCompletion(
  processing: Processing,
  { processInstanceKey, businessId }: JobValue,
): void {
  if (businessId !== '')
    assignBusinessId(processing, processing.state.instanceOf(processInstanceKey), businessId);
}
