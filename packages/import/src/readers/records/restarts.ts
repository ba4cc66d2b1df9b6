/**
 * Recognizes instances that were created by a restart, and derives which listeners their elements skip and which scopes are
 * interrupted (spec 30 §7.6). The event ELEMENT_RESTORED is never exported, so a restart is recognized by the order of the other
 * events.
 */
import type { Key } from '@grevy/protocol';
import { changeElement, type RunningElement } from '../running-instances.js';
import type { EventOf, FoldedState } from './folded-state.js';

type ElementEvent = EventOf<'PROCESS_INSTANCE'>;

/**
 * The number of unexported records between the activation of a restarted process and the creation of its listener's job. These
 * records are ELEMENT_RESTORED and RESTARTED.
 */
const HIDDEN_RECORDS = 2;

/**
 * Marks the elements that a restart of an instance may have activated. A restart is recognized because it activates all its
 * elements in the batch that creates the instance, whereas an ordinary start activates only the process and its start event. Call
 * this after the event has been applied.
 */
export function foldRestoration(state: FoldedState, event: ElementEvent): void {
  const { key, intent, value, position } = event;
  const root = state.instances.element(value.processInstanceKey);
  const element = state.instances.element(key);
  if (root === undefined) return;
  if (element !== undefined && intent !== 'ELEMENT_MIGRATED') delete element.possibleListenerCounts;
  if (intent === 'ELEMENT_ACTIVATING') {
    if (element !== undefined) activating(state, event, root, element);
  } else if (intent === 'ELEMENT_ACTIVATED') {
    if (element?.restored !== undefined) element.restored.position = position;
  } else if (intent === 'ELEMENT_COMPLETING') {
    // A restart that resumes an element at its completion writes COMPLETING directly after ACTIVATED. If other records lie in
    // between, the element has completed normally instead.
    if (element?.restored !== undefined && position !== element.restored.position + 1)
      delete element.restored.batch;
  } else delete root.restoringBatch;
}

function activating(
  state: FoldedState,
  { key, value, position, partitionId, sourceRecordPosition: batch }: ElementEvent,
  root: RunningElement,
  element: RunningElement,
): void {
  if (element === root && followsItsCreation(state, partitionId, key)) root.restoringBatch = batch;
  if (root.restoringBatch !== batch) return;
  const scope = state.instances.element(value.flowScopeKey);
  if (scope !== undefined) {
    const scopeType = scope.instance?.value.bpmnElementType;
    // A restart reruns multi-instance bodies and ad-hoc sub-processes from their beginning.
    const isRerun = scopeType === 'MULTI_INSTANCE_BODY' || scopeType === 'AD_HOC_SUB_PROCESS';
    if (scope.restored === undefined || isRerun) return;
    // In a restarted process instance, a scope counts as interrupted if its only child is an interrupting event sub-process.
    const child = state.resources.element(value);
    const interrupts = child?.elementType === 'EVENT_SUB_PROCESS' && child.startEvent.interrupting;
    changeElement(scope, { interruptingElementId: interrupts && !scope.restored.hasChild ? child.id : '' });
    scope.restored.hasChild = true;
  }
  element.restored = { batch, position, hasChild: false };
}

/**
 * Returns whether the instance's CREATED record came before the activation of its process. That is not the case for an instance
 * with start instructions, whose process is activated first.
 */
function followsItsCreation({ global }: FoldedState, partitionId: number, key: Key): boolean {
  return global.evidence.get(partitionId)?.lastCreatedKey === key;
}

/**
 * Works out which execution listener an element of a restarted instance is running, because a restart may resume at any listener.
 * It compares the job's type with the listeners' types, and assumes the first that matches. Call it after the event has been
 * applied.
 */
export function foldRestoredListener({ instances, resources }: FoldedState, event: EventOf<'JOB'>): void {
  const { intent, value: job } = event;
  const element = instances.element(job.elementInstanceKey);
  if (job.jobKind !== 'EXECUTION_LISTENER' || element?.instance === undefined) return;
  let counts = element.possibleListenerCounts;
  if (intent === 'CANCELED' && counts !== undefined)
    element.possibleListenerCounts = counts.map((count) => count - 1);
  if (intent !== 'CREATED') return;
  const phase = job.jobListenerEventType === 'END' ? 'end' : 'start';
  const listeners = resources.element(element.instance.value)?.listeners[phase] ?? [];
  if (isFirstJobAfterRestart(element, event)) counts = listeners.map((_, index) => index);
  delete element.restored?.batch;
  if (counts === undefined) return;
  const possible = counts.flatMap((count) => {
    const type = listeners[count]?.type;
    return type !== undefined && (type.kind === 'feel' || type.text === job.type) ? [count + 1] : [];
  });
  const [startedListeners] = possible;
  if (startedListeners !== undefined) changeElement(element, { startedListeners });
  if (possible.length === 1) delete element.possibleListenerCounts;
  else element.possibleListenerCounts = possible;
}

function isFirstJobAfterRestart(
  { key, processInstanceKey, restored }: RunningElement,
  { value: { jobListenerEventType }, position, sourceRecordPosition }: EventOf<'JOB'>,
): boolean {
  if (restored?.batch !== sourceRecordPosition || jobListenerEventType === 'CANCEL') return false;
  return key !== processInstanceKey || position > restored.position + HIDDEN_RECORDS;
}
