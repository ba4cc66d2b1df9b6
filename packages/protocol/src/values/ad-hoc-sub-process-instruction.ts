/**
 * AD_HOC_SUB_PROCESS_INSTRUCTION (spec 30 §4.7): a client or a job worker activates elements of an ad-hoc sub-process, or
 * completes it. The record's key is the element instance key of the sub-process.
 */
import { DEFAULT_TENANT_ID } from '../enums.js';
import { EMPTY_DOCUMENT } from '../json-text.js';
import type { Infer } from '../schema/description.js';
import { command, event } from '../schema/intents.js';
import { object } from '../schema/object.js';

export const adHocActivation = object((field) => ({
  elementId: field.identifier(),
  /** The variables that are set locally on the inner instance in which the element runs. */
  variables: field.document(EMPTY_DOCUMENT),
}));
export type AdHocActivation = Infer<typeof adHocActivation>;

export const adHocSubProcessInstruction = object((field) => ({
  adHocSubProcessInstanceKey: field.key(),
  activateElements: field.listOf(adHocActivation),
  cancelRemainingInstances: field.boolean(false),
  completionConditionFulfilled: field.boolean(false),
  tenantId: field.identifier(DEFAULT_TENANT_ID),
}));
export type AdHocSubProcessInstructionValue = Infer<typeof adHocSubProcessInstruction>;

export const adHocSubProcessInstructionIntents = {
  ACTIVATE: command(0),
  ACTIVATED: event(1),
  COMPLETE: command(2),
  /** The sub-process is going to complete, but its children may still have to end. */
  COMPLETED: event(3),
} as const;
