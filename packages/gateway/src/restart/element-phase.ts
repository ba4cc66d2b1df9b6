/**
 * Infers the life cycle phase that an element instance was in when it was canceled. The read model stores only when the instance
 * started and ended, so the phase is inferred from the instance's jobs, incident and children (spec 30 §7.6).
 */
import type { CanceledElement, SourceJobs } from '@grevy/api';
import type { ExecutableProcess, FlowNode } from '@grevy/bpmn';
import type { JobListenerEventType, RestoredElement } from '@grevy/protocol';

export type Phase = RestoredElement['phase'];

export interface ElementEvidence {
  readonly canceled: CanceledElement;
  readonly element: ExecutableProcess | FlowNode;
  /** Whether the element has active children or waiting tokens. */
  readonly isRunningChildren: boolean;
  /** Whether the element has ever activated a child. */
  readonly hadChildren: boolean;
}

/**
 * Returns the phase in which an element was canceled. `PARTLY_DONE` means that a restart can only run the whole element again.
 * `IN_TRANSITION` means that the element had state that the read model does not show, such as a result that was not yet applied.
 */
export function phaseOf(evidence: ElementEvidence): Phase | 'PARTLY_DONE' | 'IN_TRANSITION' {
  const { canceled, element, hadChildren } = evidence;
  const { jobs, userTask } = canceled;
  const errorType = canceled.incident?.isOfJob === false ? canceled.incident.errorType : undefined;
  const isTaskEnding = listenersOf(jobs, 'CANCELING') !== undefined;
  if (canceled.wasTerminating ?? isTaskEnding) return 'IN_TRANSITION';
  if (evidence.isRunningChildren) return 'RUNNING_CHILDREN';
  if (errorType === 'MESSAGE_SIZE_EXCEEDED') return 'IN_TRANSITION';
  if (isOpen(listenersOf(jobs, 'END'))) return 'END_LISTENERS';
  const isStarting = isOpen(listenersOf(jobs, 'START', 'BEFORE_ALL'));
  const isLoop =
    element.elementType === 'MULTI_INSTANCE_BODY' || element.elementType === 'AD_HOC_SUB_PROCESS';
  if (isLoop && (hadChildren || (errorType === undefined && !isStarting))) return 'PARTLY_DONE';
  if (canceled.called === 'TERMINATED') return 'PARTLY_DONE';

  if (hasDoneItsWork(evidence)) {
    const isAtExpression = errorType === 'IO_MAPPING_ERROR' || errorType === 'EXTRACT_VALUE_ERROR';
    return isAtExpression && !needsItsTrigger(element) ? 'BEFORE_OUTPUTS' : 'IN_TRANSITION';
  }
  if (isOpen(ownJobOf(jobs)) || userTask !== null) return 'WAITING';
  if (isStarting) return 'START_LISTENERS';
  if (errorType === undefined) return waitsForEvent(element) ? 'WAITING' : 'IN_TRANSITION';
  if (element.elementType === 'PROCESS' || leavesEvidence(element)) return 'BEFORE_INPUTS';
  // For an element such as a script task, the read model does not show whether the script has already run. So the phase is
  // inferred from the incident's type, together with the mappings and listeners that the element has.
  if (errorType === 'IO_MAPPING_ERROR' && element.outputMappings !== undefined)
    return element.inputMappings === undefined ? 'BEFORE_OUTPUTS' : 'PARTLY_DONE';
  const mayBeAtEndListener = errorType === 'EXTRACT_VALUE_ERROR' && element.listeners.end.length > 0;
  return mayBeAtEndListener ? 'PARTLY_DONE' : 'BEFORE_INPUTS';
}

export function listenersOf(
  jobs: readonly SourceJobs[],
  ...types: readonly JobListenerEventType[]
): SourceJobs | undefined {
  const matching = jobs.filter(({ eventType }) => types.includes(eventType));
  const sum = (count: 'completed' | 'open') => matching.reduce((total, each) => total + each[count], 0);
  return matching[0] && { ...matching[0], completed: sum('completed'), open: sum('open') };
}

export function ownJobOf(jobs: readonly SourceJobs[]): SourceJobs | undefined {
  return jobs.find(({ kind }) => kind === 'BPMN_ELEMENT');
}

export function isOpen(jobs: SourceJobs | undefined): boolean {
  return jobs !== undefined && jobs.open > 0;
}

function hasDoneItsWork({ canceled, element, hadChildren }: ElementEvidence): boolean {
  const { jobs, userTask, called, subscriptions } = canceled;
  const isOwnMessage = (id: string) => id === element.id || element.elementType === 'EVENT_BASED_GATEWAY';
  return (
    hadChildren ||
    isActivatedByEvent(element) ||
    listenersOf(jobs, 'END') !== undefined ||
    (ownJobOf(jobs)?.completed ?? 0) > 0 ||
    userTask?.isCompleted === true ||
    called === 'COMPLETED' ||
    subscriptions.some(({ elementId, hasReceived }) => hasReceived && isOwnMessage(elementId))
  );
}

function isActivatedByEvent(element: ExecutableProcess | FlowNode): boolean {
  if (element.elementType === 'INTERMEDIATE_CATCH_EVENT') return element.isBehindEventBasedGateway;
  return element.elementType === 'START_EVENT' || element.elementType === 'BOUNDARY_EVENT';
}

/**
 * Whether the element can complete only with data from its triggering BPMN event, which the read model does not store. That
 * applies to an event-based gateway, to an element whose output mappings read a caught error, and to a triggered event with start
 * listeners.
 */
function needsItsTrigger(element: ExecutableProcess | FlowNode): boolean {
  if (element.elementType === 'PROCESS') return false;
  return (
    element.elementType === 'EVENT_BASED_GATEWAY' ||
    element.outputMappings?.readsCaughtError === true ||
    (isActivatedByEvent(element) && element.listeners.start.length > 0)
  );
}

function waitsForEvent(element: ExecutableProcess | FlowNode): boolean {
  if (element.elementType === 'INTERMEDIATE_CATCH_EVENT') return element.event.type !== 'LINK';
  return element.elementType === 'RECEIVE_TASK' || element.elementType === 'EVENT_BASED_GATEWAY';
}

/**
 * Whether the read model shows if this kind of element has done its work, for example through a job or a child instance.
 * `hasDoneItsWork` looks for that evidence.
 */
function leavesEvidence(element: FlowNode): boolean {
  if ('job' in element || 'task' in element) return true;
  if ('event' in element)
    return 'message' in element.event || ('job' in element.event && element.event.job !== undefined);
  return [
    'CALL_ACTIVITY',
    'RECEIVE_TASK',
    'SUB_PROCESS',
    'AD_HOC_SUB_PROCESS',
    'MULTI_INSTANCE_BODY',
  ].includes(element.elementType);
}
