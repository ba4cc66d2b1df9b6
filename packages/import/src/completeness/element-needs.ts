/**
 * Lists which kinds of state, such as jobs and subscriptions, an import source must have for each kind of BPMN element and event
 * (ADR 217). Omitting a kind of element or event is a compile error.
 */
import type { CatchEvent, CatchEventDefinition, ExecutableProcess, FlowNode } from '@grevy/bpmn';
import type { ValueType } from '@grevy/protocol';

export type ModelElement = ExecutableProcess | FlowNode;

const SUBSCRIPTIONS: Readonly<Record<CatchEventDefinition['type'], readonly ValueType[]>> = {
  MESSAGE: ['PROCESS_MESSAGE_SUBSCRIPTION'],
  TIMER: ['TIMER'],
  SIGNAL: ['SIGNAL_SUBSCRIPTION'],
  CONDITIONAL: ['CONDITIONAL_SUBSCRIPTION'],
  COMPENSATION: ['COMPENSATION_SUBSCRIPTION'],
  // These events need no subscription, because the engine looks them up in the model when they are thrown.
  ERROR: [],
  ESCALATION: [],
  LINK: [],
  NONE: [],
};

export function subscriptionTypesOf(event: CatchEvent): readonly ValueType[] {
  return SUBSCRIPTIONS[event.elementType === 'RECEIVE_TASK' ? 'MESSAGE' : event.event.type];
}

/** The value types of the subscriptions and timers that an element opens. */
export function awaitedTypesOf(element: ModelElement): readonly ValueType[] {
  if (element.elementType === 'INTERMEDIATE_CATCH_EVENT' && element.isBehindEventBasedGateway) return [];
  return 'catchEvents' in element ? element.catchEvents.flatMap(subscriptionTypesOf) : [];
}

/**
 * Returns whether the engine completes the task immediately, without a job. Such a task never waits, so it needs no subscriptions
 * for its boundary events.
 */
export function completesAtOnce(element: ModelElement): boolean {
  const types = ['TASK', 'MANUAL_TASK', 'SEND_TASK', 'SCRIPT_TASK', 'BUSINESS_RULE_TASK'];
  return types.includes(element.elementType) && !('job' in element);
}

/** The value types of the subscriptions that a completed element leaves behind. */
export function remainingTypesOf(element: ModelElement): readonly ValueType[] {
  return 'compensations' in element && element.compensations.length > 0 ? SUBSCRIPTIONS.COMPENSATION : [];
}

/** Returns the value types that represent an active element's work: a job or a user task. */
export function workTypesOf(element: ModelElement): readonly ValueType[] {
  switch (element.elementType) {
    case 'SERVICE_TASK':
    case 'SEND_TASK':
    case 'SCRIPT_TASK':
    case 'BUSINESS_RULE_TASK':
    case 'AD_HOC_SUB_PROCESS':
      return 'job' in element ? ['JOB'] : [];
    case 'USER_TASK':
      return 'job' in element ? ['JOB'] : ['USER_TASK'];
    case 'INTERMEDIATE_THROW_EVENT':
    case 'END_EVENT':
      return element.event.type === 'MESSAGE' && element.event.job !== undefined ? ['JOB'] : [];
    // These elements wait only for events or for other element instances, or do not wait at all.
    case 'PROCESS':
    case 'SUB_PROCESS':
    case 'EVENT_SUB_PROCESS':
    case 'AD_HOC_SUB_PROCESS_INNER_INSTANCE':
    case 'MULTI_INSTANCE_BODY':
    case 'CALL_ACTIVITY':
    case 'RECEIVE_TASK':
    case 'TASK':
    case 'MANUAL_TASK':
    case 'START_EVENT':
    case 'INTERMEDIATE_CATCH_EVENT':
    case 'BOUNDARY_EVENT':
    case 'EXCLUSIVE_GATEWAY':
    case 'INCLUSIVE_GATEWAY':
    case 'PARALLEL_GATEWAY':
    case 'EVENT_BASED_GATEWAY':
      return [];
  }
}

/**
 * Returns whether the element receives result variables, from a job, a called process or a BPMN event, and stores them until its
 * output mappings have run.
 */
export function holdsResult(element: ModelElement): boolean {
  return (
    'implementation' in element ||
    workTypesOf(element).length > 0 ||
    ['RECEIVE_TASK', 'CALL_ACTIVITY'].includes(element.elementType) ||
    ['MESSAGE', 'SIGNAL', 'ERROR'].includes(element.eventType)
  );
}

/** Whether the element sets variables by itself, without a client. */
export function setsVariables(element: ModelElement): boolean {
  if (element.elementType === 'PROCESS') return false;
  const hasMappings = (element.inputMappings ?? element.outputMappings) !== undefined;
  return hasMappings || ['script', 'calledDecision', 'loop', 'innerInstance'].some((name) => name in element);
}
