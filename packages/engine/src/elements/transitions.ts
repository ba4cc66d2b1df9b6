/**
 * Helpers that the life cycle, elements and behaviours use to build contexts and record values, and to request transitions (spec
 * 10 §2).
 */
import type { FlowNode, SequenceFlow } from '@grevy/bpmn';
import { NO_KEY, VALUE_TYPES, type Key, type ValueOf } from '@grevy/protocol';
import { EMPTY_LIST } from '@grevy/protocol/schema';
import { deleteEndingSubscriptions } from '../behaviours/events/compensation-subscriptions.js';
import { deleteHistoryIfDraining } from '../behaviours/instances/drained-history.js';
import { interruptAfter } from '../behaviours/instances/runtime-instructions.js';
import { InvariantError } from '../failure.js';
import type { Processing } from '../kernel/processing.js';
import type { ElementInstance } from '../state/element-instance.js';
import type { ElementContext, ElementRegistry, ExecutableElement, ProcessInstanceValue } from './element.js';

const NO_TAGS: readonly string[] = Object.freeze([]);

/** Builds the context of an element instance from its key and record value. */
export function contextOf(
  processing: Processing,
  elements: ElementRegistry,
  key: Key,
  value: ProcessInstanceValue,
): ElementContext {
  const process = processing.state.modelOf(value);
  const element = processing.state.modelElement(value);
  return { processing, process, element, key, value, elements };
}

export function contextOfInstance(context: ElementContext, instance: ElementInstance): ElementContext {
  return contextOf(context.processing, context.elements, instance.key, instance.value);
}

export function isFlowNode(context: ElementContext): context is ElementContext<FlowNode> {
  return context.value.bpmnElementType !== 'PROCESS';
}

/** Returns the element's flow scope instance. It throws for a process, which has none. */
export function flowScopeOf(context: ElementContext): ElementInstance {
  const scope = context.processing.state.elementInstances.get(context.value.flowScopeKey);
  if (scope !== undefined) return scope;
  const { flowScopeKey, elementId } = context.value;
  throw new InvariantError(`Expected flow scope ${flowScopeKey} of '${elementId}' to exist`);
}

/** Returns the record value for another element of the same process instance, in the given flow scope. */
export function valueFor(
  value: ProcessInstanceValue,
  element: ExecutableElement,
  flowScopeKey: Key,
): ProcessInstanceValue {
  return {
    bpmnProcessId: value.bpmnProcessId,
    version: value.version,
    processDefinitionKey: value.processDefinitionKey,
    processInstanceKey: value.processInstanceKey,
    elementId: element.id,
    flowScopeKey,
    bpmnElementType: element.elementType,
    bpmnEventType: element.eventType,
    parentProcessInstanceKey: value.parentProcessInstanceKey,
    parentElementInstanceKey: value.parentElementInstanceKey,
    tenantId: value.tenantId,
    loopCardinality: 0,
    tags: NO_TAGS,
    businessId: '',
    elementInstancePath: EMPTY_LIST,
    processDefinitionPath: EMPTY_LIST,
    callingElementPath: EMPTY_LIST,
    startedBy: '',
    businessIdAssignmentKey: NO_KEY,
    skipsListeners: false,
  };
}

/** Builds the record value of a new process instance. `caller` is the call activity that starts it, if any. */
export function valueForProcess(
  definition: ValueOf<'PROCESS'>,
  processInstanceKey: Key,
  caller?: Pick<ElementContext, 'key' | 'value'>,
): ProcessInstanceValue {
  return {
    bpmnProcessId: definition.bpmnProcessId,
    version: definition.version,
    processDefinitionKey: definition.processDefinitionKey,
    processInstanceKey,
    elementId: definition.bpmnProcessId,
    flowScopeKey: NO_KEY,
    bpmnElementType: 'PROCESS',
    bpmnEventType: 'UNSPECIFIED',
    parentProcessInstanceKey: caller?.value.processInstanceKey ?? NO_KEY,
    parentElementInstanceKey: caller?.key ?? NO_KEY,
    tenantId: definition.tenantId,
    loopCardinality: 0,
    tags: NO_TAGS,
    businessId: '',
    elementInstancePath: EMPTY_LIST,
    processDefinitionPath: EMPTY_LIST,
    callingElementPath: EMPTY_LIST,
    startedBy: '',
    businessIdAssignmentKey: NO_KEY,
    skipsListeners: false,
  };
}

export function writeActivated(context: ElementContext): void {
  context.processing.event('PROCESS_INSTANCE', 'ELEMENT_ACTIVATED', context.key, context.value);
}

/** Writes a follow-up command that completes the element instance. */
export function requestCompletion(context: ElementContext): void {
  context.processing.followUp('PROCESS_INSTANCE', 'COMPLETE_ELEMENT', context.key, context.value);
}

export function requestTermination(processing: Processing, instance: ElementInstance): void {
  processing.followUp('PROCESS_INSTANCE', 'TERMINATE_ELEMENT', instance.key, instance.value);
}

/** Requests the activation of a child without reserving a key, for the start event of a scope or for an event sub-process. */
export function activateChild(scope: ElementContext, child: ExecutableElement): void {
  const value = valueFor(scope.value, child, scope.key);
  scope.processing.followUp('PROCESS_INSTANCE', 'ACTIVATE_ELEMENT', NO_KEY, value);
}

/** Takes a sequence flow. This reserves the key with which the flow's target element will be activated. */
export function takeSequenceFlow(context: ElementContext, flow: SequenceFlow): void {
  const { processing, value } = context;
  const taken = VALUE_TYPES.PROCESS_INSTANCE.value.with(value, {
    elementId: flow.id,
    bpmnElementType: 'SEQUENCE_FLOW',
    bpmnEventType: 'UNSPECIFIED',
  });
  processing.newEvent('PROCESS_INSTANCE', 'SEQUENCE_FLOW_TAKEN', taken);
  const target = valueFor(value, flow.target, value.flowScopeKey);
  processing.followUp('PROCESS_INSTANCE', 'ACTIVATE_ELEMENT', processing.newKey(), target);
}

/**
 * Writes ELEMENT_TERMINATED, and leaves the next step to the caller. A client that waits for the result of a terminated process
 * gets no response (spec 10 §3.2).
 */
export function writeTerminated(context: ElementContext): void {
  const { processing, key, value } = context;
  deleteEndingSubscriptions(context);
  processing.event('PROCESS_INSTANCE', 'ELEMENT_TERMINATED', key, value);
  if (value.bpmnElementType === 'PROCESS') {
    processing.takeAwaitedResult(key);
    deleteHistoryIfDraining(processing, value);
  } else {
    interruptAfter(context);
  }
}

export function informScopeOfTermination(context: ElementContext): void {
  const scope = contextOfInstance(context, flowScopeOf(context));
  context.elements.containerProcessorOf(scope.element).afterChildTerminated(scope, context);
}
