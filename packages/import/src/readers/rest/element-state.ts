/**
 * Derives an element instance's life cycle state from its jobs and incidents, because searches report every running one as
 * ACTIVE.
 */
import type { Incident, Job } from '@grevy/api';
import type { FlowNode, JobDefinition } from '@grevy/bpmn';
import type { ImportedElementInstance } from '@grevy/protocol';
import { holdsEventWhileActivating } from '../element-rules.js';
import { mayBeMigrated } from './past-repairs.js';
import { type Derivation, isOpen, nameOf, type SearchedElement } from './searched-element.js';

type Step = Partial<Pick<ImportedElementInstance, 'state' | 'startedListeners' | 'interruptingElementId'>>;

const STATES_OF_PHASES = {
  start: 'ELEMENT_ACTIVATING',
  end: 'ELEMENT_COMPLETING',
  cancel: 'ELEMENT_TERMINATING',
} as const;

export async function stepOf(searched: SearchedElement, derivation: Derivation): Promise<Step> {
  const listener = searched.jobs.find((job) => isOpen(job) && job.kind === 'EXECUTION_LISTENER');
  if (listener !== undefined) return stepOfListener(searched, listener, derivation);
  const incident = searched.incidents.find(({ jobKey }) => !jobKey || jobKey === '-1');
  const state = incident && (await stateAtIncident(searched, incident, derivation));
  if (incident !== undefined && state === undefined) {
    const reason = `Searches do not show whether the incident of ${nameOf(searched)} has stopped its start or its end.`;
    derivation.report('unsearchable-state', reason);
    // It is unknown whether the element failed while activating or while completing, so this assumes activating. An element has
    // no subscriptions in either state, so a wrong guess causes no false report of missing subscriptions.
    return { state: 'ELEMENT_ACTIVATING' };
  }
  if (state === 'ELEMENT_ACTIVATING') reportEventVariables(searched, derivation);
  return {
    state: state ?? 'ELEMENT_ACTIVATED',
    interruptingElementId: await interruptionOf(searched, derivation),
  };
}

/**
 * Returns the id of the event sub-process that has interrupted a scope, or '' if there is none. If a modification may have
 * started it instead of an event, that uncertainty is reported.
 */
async function interruptionOf(
  scope: SearchedElement,
  { model, history, report }: Derivation,
): Promise<string> {
  const { children, subscriptions } = scope;
  const handler = children.find(
    ({ element }) => element.elementType === 'EVENT_SUB_PROCESS' && element.startEvent.interrupting,
  );
  if (handler?.element.elementType !== 'EVENT_SUB_PROCESS') return '';
  const { id, startEvent } = handler.element;
  const inside = await history.childrenOf(handler.keyText);
  const hasSkippedItsStart = inside.length > 0 && !inside.some(({ type }) => type === 'START_EVENT');
  const ofStartEvents = subscriptions.filter(
    ({ elementId }) => model.elementsById.get(elementId)?.elementType === 'START_EVENT',
  );
  const isStillSubscribed = ofStartEvents.some(
    ({ messageSubscriptionState: state }) => state === 'CREATED' || state === 'MIGRATED',
  );
  // An interrupting event sub-process closes the start event subscriptions of its scope. The REST API shows only message
  // subscriptions. So an interruption is proven only if a message subscription was deleted, or if a message has triggered this
  // event sub-process.
  const showsInterruption = ofStartEvents.some(
    ({ elementId, messageSubscriptionState: state }) => state === 'DELETED' || elementId === startEvent.id,
  );
  if (children.length > 1 || isStillSubscribed || hasSkippedItsStart)
    report(
      'unsearchable-state',
      `Searches do not show for which events ${nameOf(scope)} still waits beside '${id}'.`,
    );
  else if (!showsInterruption)
    report(
      'derived-interruption',
      `Searches do not show whether an event or a modification has started '${id}'. ${nameOf(scope)} counts as interrupted, so it starts no further event sub-process.`,
    );
  return id;
}

function stepOfListener(searched: SearchedElement, job: Job, derivation: Derivation): Step {
  const { listenerEventType } = job;
  const phase = listenerEventType === 'END' ? 'end' : listenerEventType === 'CANCEL' ? 'cancel' : 'start';
  const listeners = searched.element.listeners[phase];
  const count = searched.jobs.filter(
    (other) => other.kind === job.kind && other.listenerEventType === listenerEventType,
  ).length;
  const index = indexOfListener(listeners, job.type, count);
  if (index === undefined)
    derivation.report(
      'unsearchable-state',
      `Searches do not show which listener of ${nameOf(searched)} is running.`,
    );
  if (phase === 'start') reportEventVariables(searched, derivation);
  return { state: STATES_OF_PHASES[phase], startedListeners: (index ?? 0) + 1 };
}

/**
 * Returns the index of the listener that a job belongs to, or undefined if that is ambiguous. If several listeners may have the
 * job's type, the index is derived from `jobCount`, the number of listener jobs so far. That count is unreliable if a listener's
 * type or retries are an expression, because all listeners run again after the expression has failed.
 */
function indexOfListener(
  listeners: readonly JobDefinition[],
  jobType: string,
  jobCount: number,
): number | undefined {
  const candidates = [...listeners.entries()].filter(
    ([, { type }]) => type.kind !== 'static' || type.text === jobType,
  );
  if (candidates.length <= 1) return candidates[0]?.[0];
  const isStatic = listeners.every(
    ({ type, retries }) => type.kind === 'static' && retries.kind === 'static',
  );
  return isStatic || jobCount === 1 ? (jobCount - 1) % listeners.length : undefined;
}

/**
 * Reports data that the import cannot recover. An element keeps the variables of the BPMN event that activated it until it
 * completes, but the searches of the REST API do not show these variables.
 */
function reportEventVariables(searched: SearchedElement, { report }: Derivation): void {
  const { element } = searched;
  if (element.elementType === 'PROCESS') {
    // The process is running its start listeners. An instance with start instructions skips those listeners, so this one was
    // started at a start event. That event is known only if the process has no start event besides its none start event.
    if (element.startEvents.some((event) => event !== element.noneStartEvent))
      report('unsearchable-state', `Searches do not show which event has started ${nameOf(searched)}.`);
  } else if (holdsEventWhileActivating(element)) {
    report(
      'event-variables',
      `Searches do not show the variables of the event that has activated ${nameOf(searched)}.`,
    );
  }
}

/**
 * Derives the state of an element that has an incident. Returns undefined if either its activation or its completion may have
 * failed.
 */
async function stateAtIncident(
  searched: SearchedElement,
  { errorType, creationTime }: Incident,
  derivation: Derivation,
): Promise<ImportedElementInstance['state'] | undefined> {
  const { element, children, jobs, userTasks } = searched;
  if (children.length + userTasks.length > 0 || jobs.some(isOpen)) return 'ELEMENT_ACTIVATED';
  if (element.listeners.cancel.length > 0) return undefined;
  const hasWorked = await hasDoneItsWork(searched, derivation);
  if (hasWorked !== undefined) return hasWorked ? 'ELEMENT_COMPLETING' : 'ELEMENT_ACTIVATING';
  if (element.elementType === 'PROCESS') return undefined;
  // A start event or a boundary event does all its work while it completes, so its incident was raised in that state. The
  // exception is an event with start listeners, which can also fail during the activation.
  if (element.elementType === 'START_EVENT' || element.elementType === 'BOUNDARY_EVENT')
    return element.listeners.start.length === 0 ? 'ELEMENT_COMPLETING' : undefined;
  if (isFromEarlierModel(errorType, element)) return undefined;
  const createdMs = Date.parse(creationTime);
  const { earlierDefinitionKeys, latestMs } = await derivation.history.migrations();
  if (earlierDefinitionKeys.size > 0 && latestMs > createdMs) return undefined;
  const state = failedStateInModel(errorType, element);
  const failsDifferently = (other: FlowNode): boolean =>
    other.elementType === element.elementType && failedStateInModel(errorType, other) !== state;
  if (state !== undefined && (await mayBeMigrated(searched, createdMs, failsDifferently, derivation)))
    derivation.report(
      'derived-step',
      `Searches do not show whether ${nameOf(searched)} was migrated after its incident. The present model decides whether resolving the incident repeats the element.`,
    );
  return state;
}

/**
 * Derives from the model which state raised an error. Returns undefined if both the activation and the completion can raise it.
 */
function failedStateInModel(
  errorType: Incident['errorType'],
  element: FlowNode,
): ImportedElementInstance['state'] | undefined {
  if (errorType === 'IO_MAPPING_ERROR') {
    if (element.outputMappings === undefined) return 'ELEMENT_ACTIVATING';
    return element.inputMappings === undefined ? 'ELEMENT_COMPLETING' : undefined;
  }
  const { flowScope, listeners } = element;
  const isCollected =
    flowScope.elementType === 'MULTI_INSTANCE_BODY' ||
    flowScope.elementType === 'AD_HOC_SUB_PROCESS_INNER_INSTANCE';
  return isCollected || listeners.start.length + listeners.end.length > 0 ? undefined : 'ELEMENT_ACTIVATING';
}

/**
 * Whether the element's current model cannot raise this type of incident. The incident must then date from before a migration.
 */
function isFromEarlierModel(errorType: Incident['errorType'], element: FlowNode): boolean {
  if (errorType === 'IO_MAPPING_ERROR')
    return (element.inputMappings ?? element.outputMappings) === undefined;
  return errorType === 'EXTRACT_VALUE_ERROR' && element.eventType === 'NONE';
}

/** Returns whether the element has finished its work, or undefined if that work leaves no trace in the searches. */
async function hasDoneItsWork(
  { element, jobs, subscriptions, keyText }: SearchedElement,
  { history }: Derivation,
): Promise<boolean | undefined> {
  if (jobs.some(({ listenerEventType }) => listenerEventType === 'END')) return true;
  if (element.elementType === 'CALL_ACTIVITY') return history.hasCalledProcess(keyText);
  const isScope =
    'startEvents' in element ||
    element.elementType === 'MULTI_INSTANCE_BODY' ||
    element.elementType === 'AD_HOC_SUB_PROCESS_INNER_INSTANCE';
  if (isScope) return (await history.childrenOf(keyText)).length > 0;
  if (element.elementType === 'RECEIVE_TASK') return subscriptions.length > 0;
  if (jobs.some(({ kind }) => kind === 'BPMN_ELEMENT')) return true;
  // The model does not tell whether the task was native or job-based, because a migration may have changed that since. The
  // history is therefore searched for a user task in any case.
  if (element.elementType === 'USER_TASK') return history.hasUserTask(keyText);
  return 'job' in element && element.elementType !== 'AD_HOC_SUB_PROCESS' ? false : undefined;
}
