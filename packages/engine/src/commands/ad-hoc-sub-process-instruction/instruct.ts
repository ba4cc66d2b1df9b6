/**
 * Handles the commands AD_HOC_SUB_PROCESS_INSTRUCTION ACTIVATE and COMPLETE (spec 30 §4.5, §4.7). A client or the sub-process's
 * job worker can activate elements in an ad-hoc sub-process. The worker can also complete the sub-process.
 */
import type { AdHocSubProcess } from '@grevy/bpmn';
import { type Key, keyToText, type AdHocSubProcessInstructionValue as Instruction } from '@grevy/protocol';
import {
  activateElements,
  activationsViolation,
  completeAdHocSubProcess,
  isAdHocSubProcess,
  type AdHocViolation,
} from '../../behaviours/activities/ad-hoc-instructions.js';
import { terminateDirectly } from '../../behaviours/tokens/direct-termination.js';
import { cancelJobOf } from '../../behaviours/jobs/jobs.js';
import { isInterruptedByInstruction } from '../../behaviours/instances/runtime-instructions.js';
import type { ElementContext } from '../../elements/element.js';
import { ELEMENTS } from '../../elements/registry.js';
import { contextOf, contextOfInstance } from '../../elements/transitions.js';
import { notFound, type Rejection } from '../../kernel/rejection.js';
import { guarded, toUpdateInstance } from '../../permissions/guarded.js';
import { type ElementInstance, isActive } from '../../state/element-instance.js';
import type { CommandHandler } from '../handler.js';

type Context = ElementContext<AdHocSubProcess>;

export const activateAdHocElements = instructionHandler(activate);
export const completeAdHoc = instructionHandler(complete);

function instructionHandler(
  carryOut: (context: Context, instruction: Instruction) => void,
): CommandHandler<'AD_HOC_SUB_PROCESS_INSTRUCTION'> {
  return guarded<'AD_HOC_SUB_PROCESS_INSTRUCTION', ElementInstance>({
    find(processing, { value: { adHocSubProcessInstanceKey: key } }) {
      const instance = processing.state.elementInstances.get(key);
      return instance !== undefined && processing.isAuthorizedFor(instance.value.tenantId)
        ? instance
        : noSuchSubProcess(key);
    },
    needs: toUpdateInstance,
    process(processing, instance, { value }) {
      const context = contextOf(processing, ELEMENTS, instance.key, instance.value);
      if (!isAdHocSubProcess(context)) return processing.rejectWith(noSuchSubProcess(instance.key));
      const violation = instructionViolation(context, value);
      if (violation === undefined) carryOut(context, { ...value, tenantId: context.value.tenantId });
      else processing.rejectAndRespond(violation.type, violation.reason);
    },
  });
}

function noSuchSubProcess(key: Key): Rejection {
  return notFound(
    `Expected to activate activities for ad-hoc sub-process but no ad-hoc sub-process instance found with key '${keyToText(key)}'.`,
  );
}

/** Returns the reason why the ad-hoc sub-process cannot follow the instruction, or undefined if it can. */
export function instructionViolation(context: Context, instruction: Instruction): AdHocViolation | undefined {
  const problem = whyInactive(context);
  if (problem !== undefined) {
    const reason = `Expected ad-hoc sub-process '${context.element.id}' with key '${keyToText(context.key)}' to be active, but ${problem}.`;
    return { type: 'INVALID_STATE', reason };
  }
  if (instruction.completionConditionFulfilled && instruction.activateElements.length > 0) {
    const reason = `Expected to either activate elements of ad-hoc sub-process '${context.element.id}' or fulfill its completion condition, but both were given.`;
    return { type: 'INVALID_ARGUMENT', reason };
  }
  return activationsViolation(context.element, instruction.activateElements);
}

function whyInactive({ processing: { state }, key, value }: Context): string | undefined {
  const instance = state.instanceOf(key);
  if (!isActive(instance)) return `it is in state '${instance.state}'`;
  if (instance.completionConditionFulfilled) return 'its completion condition is already fulfilled';
  if (instance.eventScope.interrupted || isInterruptedByInstruction(state, value.processInstanceKey)) {
    return 'it has been interrupted';
  }
  return undefined;
}

/**
 * Activates the requested elements. With `cancelRemainingInstances`, the running children are terminated first. Both happen in
 * one step, so that the sub-process does not complete in between for lack of children.
 */
function activate(context: Context, instruction: Instruction): void {
  const { processing, key } = context;
  if (instruction.cancelRemainingInstances) {
    for (const child of processing.state.childrenOf(key))
      terminateDirectly(contextOfInstance(context, child), { callsListeners: true });
  }
  activateElements(context, instruction.activateElements);
  processing.event('AD_HOC_SUB_PROCESS_INSTRUCTION', 'ACTIVATED', key, instruction);
  processing.respond('AD_HOC_SUB_PROCESS_INSTRUCTION', 'ACTIVATED', key, instruction);
}

function complete(context: Context, instruction: Instruction): void {
  cancelJobOf(context);
  completeAdHocSubProcess(context, instruction.cancelRemainingInstances);
  context.processing.respond('AD_HOC_SUB_PROCESS_INSTRUCTION', 'COMPLETED', context.key, instruction);
}
