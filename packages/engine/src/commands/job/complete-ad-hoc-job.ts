/** JOB COMPLETE for the job of an ad-hoc sub-process: its result says what the sub-process does next (spec 30 §4.5). */
import { VALUE_TYPES, type AdHocSubProcessInstructionValue, type JobValue, type Key } from '@grevy/protocol';
import { isAdHocSubProcess } from '../../behaviours/activities/ad-hoc-instructions.js';
import { assignBusinessIdOfCompletion } from '../../behaviours/instances/business-ids.js';
import { mergePropagating } from '../../behaviours/variables/variables.js';
import { ELEMENTS } from '../../elements/registry.js';
import { contextOf } from '../../elements/transitions.js';
import { invariant } from '../../failure.js';
import type { Processing } from '../../kernel/processing.js';
import {
  activateAdHocElements,
  completeAdHoc,
  instructionViolation,
} from '../ad-hoc-sub-process-instruction/instruct.js';

/**
 * Completes the job of an ad-hoc sub-process, and applies its result.
 * @param completed the job with the variables and the result that the worker has sent
 */
export function completeAdHocJob(processing: Processing, jobKey: Key, completed: JobValue): void {
  const { key, value } = processing.state.instanceOf(completed.elementInstanceKey);
  const context = contextOf(processing, ELEMENTS, key, value);
  invariant(isAdHocSubProcess(context), 'Expected the job to belong to an ad-hoc sub-process');
  const { activateElements, cancelRemainingInstances, completionConditionFulfilled } = completed.result;
  const instruction = VALUE_TYPES.AD_HOC_SUB_PROCESS_INSTRUCTION.value.create({
    adHocSubProcessInstanceKey: key,
    activateElements,
    cancelRemainingInstances,
    completionConditionFulfilled,
    tenantId: value.tenantId,
  });
  const violation = instructionViolation(context, instruction);
  if (violation !== undefined) {
    processing.rejectAndRespond(violation.type, violation.reason);
    return;
  }
  assignBusinessIdOfCompletion(processing, completed);
  processing.event('JOB', 'COMPLETED', jobKey, completed);
  processing.respond('JOB', 'COMPLETED', jobKey, completed);
  mergePropagating(processing, key, value, completed.variables);
  if (completionConditionFulfilled) instruct(processing, 'COMPLETE', instruction);
  else if (activateElements.length > 0 || cancelRemainingInstances)
    instruct(processing, 'ACTIVATE', instruction);
}

/**
 * Processes the instruction inside the current command. A follow-up command could be postponed to another batch and be rejected
 * there, after the worker has already received a success response.
 */
function instruct(
  processing: Processing,
  intent: 'ACTIVATE' | 'COMPLETE',
  value: AdHocSubProcessInstructionValue,
): void {
  const { authorizedTenants, operationReference } = processing.command;
  const handler = intent === 'ACTIVATE' ? activateAdHocElements : completeAdHoc;
  processing.processNested(
    { valueType: 'AD_HOC_SUB_PROCESS_INSTRUCTION', intent, key: value.adHocSubProcessInstanceKey, value },
    { authorizedTenants, operationReference, sender: undefined },
    (command) => {
      if (command.valueType === 'AD_HOC_SUB_PROCESS_INSTRUCTION') handler.process(processing, command);
    },
  );
}
