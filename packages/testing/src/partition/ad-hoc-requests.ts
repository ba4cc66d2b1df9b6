/** Builds the command values for a test's instructions to an ad-hoc sub-process. */
import type { AdHocResult, AnyVariables, ElementId, TaskListenerResult } from '@grevy/client';
import {
  listenerResult,
  NO_JOB_RESULT,
  VALUE_TYPES,
  type AdHocActivation,
  type CommandRequest,
  type JobResultValue,
  type Key,
} from '@grevy/protocol';
import { documentOf, requestOf } from './command-requests.js';

export type AdHocActivations = readonly {
  readonly elementId: ElementId;
  readonly variables?: AnyVariables;
}[];

export function jobResultOf(result: (AdHocResult & TaskListenerResult) | undefined): JobResultValue {
  if (result === undefined) return NO_JOB_RESULT;
  if (result.denied !== undefined || result.corrections !== undefined) return listenerResult(result);
  return {
    ...NO_JOB_RESULT,
    type: 'AD_HOC_SUB_PROCESS',
    activateElements: activationsOf(result.activateElements ?? []),
    completionConditionFulfilled: result.isCompletionConditionFulfilled === true,
    cancelRemainingInstances: result.isCancelRemainingInstances === true,
  };
}

export function activationRequest(
  key: Key,
  elements: AdHocActivations,
  cancelRemainingInstances: boolean,
): CommandRequest<'AD_HOC_SUB_PROCESS_INSTRUCTION'> {
  const value = VALUE_TYPES.AD_HOC_SUB_PROCESS_INSTRUCTION.value.create({
    adHocSubProcessInstanceKey: key,
    activateElements: activationsOf(elements),
    cancelRemainingInstances,
  });
  return requestOf('AD_HOC_SUB_PROCESS_INSTRUCTION', 'ACTIVATE', key, value);
}

function activationsOf(elements: AdHocActivations): readonly AdHocActivation[] {
  return elements.map(({ elementId, variables }) => ({ elementId, variables: documentOf(variables) }));
}
