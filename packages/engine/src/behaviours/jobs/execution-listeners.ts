/**
 * Runs execution listeners (spec 30 §5.2, spec 36 §5). Their jobs run one after the other while the element is in
 * ELEMENT_ACTIVATING or ELEMENT_COMPLETING, or the process is in ELEMENT_TERMINATING. The element instance counts the started
 * listeners.
 */
import type { JobListenerEventType, JobValue } from '@grevy/protocol';
import type { ElementContext } from '../../elements/element.js';
import { isFlowNode } from '../../elements/transitions.js';
import { isFailure } from '../../failure.js';
import { isTerminating, type ElementInstance } from '../../state/element-instance.js';
import type { EngineState } from '../../state/engine-state.js';
import { raiseIncident } from '../incidents/incidents.js';
import { createJob, evaluateJob } from './job-creation.js';
import { outputScope } from '../variables/variable-mappings.js';
import { mergeLocal, mergePropagating } from '../variables/variables.js';

type Phase = keyof ElementContext['element']['listeners'];

const EVENT_TYPES: Readonly<Record<Phase, JobListenerEventType>> = {
  start: 'START',
  end: 'END',
  cancel: 'CANCEL',
};

/**
 * Creates the job of the next listener, or raises the incident if its type or retries cannot be evaluated.
 * @returns false if no listener is left, so that the element goes on
 */
export function startNextListener(context: ElementContext, phase: Phase): boolean {
  const { processing, element, key } = context;
  const listeners = element.listeners[phase];
  if (listeners.length === 0 || processing.state.isBanned(context.value.processInstanceKey)) return false;
  const listener = listeners[processing.state.instanceOf(key).startedListeners];
  if (listener === undefined) return false;
  const eventType = element.elementType === 'MULTI_INSTANCE_BODY' ? 'BEFORE_ALL' : EVENT_TYPES[phase];
  const job = evaluateJob(context, listener);
  if (isFailure(job)) raiseIncident(context, job);
  else createJob(context, job, 'EXECUTION_LISTENER', eventType);
  return true;
}

/**
 * Whether a terminating process instance waits for a `cancel` listener. Any job or incident that the process still has belongs to
 * that listener, because termination closes all others.
 */
export function waitsForCancelListener(state: EngineState, instance: ElementInstance): boolean {
  if (!isTerminating(instance) || instance.value.bpmnElementType !== 'PROCESS') return false;
  return state.jobs.has(instance.jobKey) || state.incidentOfElement(instance.key) !== undefined;
}

/**
 * Merges a listener's variables and continues the element. The variables of a flow node's end listener propagate like output
 * mappings; the variables of other listeners stay local.
 */
export function completeListener(
  context: ElementContext,
  { jobListenerEventType, variables }: JobValue,
): void {
  const { processing, key, value } = context;
  if (jobListenerEventType === 'END' && isFlowNode(context)) {
    mergePropagating(processing, outputScope(context), value, variables);
  } else {
    mergeLocal(processing, key, value, variables);
  }
  processing.followUp('PROCESS_INSTANCE', 'COMPLETE_EXECUTION_LISTENER', key, value);
}
