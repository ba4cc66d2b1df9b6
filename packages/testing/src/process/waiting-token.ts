/** Where the tokens of a process instance are, and what each of them waits for. */
import { USER_TASK_JOB_TYPE } from '@grevy/bpmn';
import type { Case, CaseWaitReason } from '@grevy/client';
import type { EngineState } from '@grevy/engine';
import { type Key, keyToText } from '@grevy/protocol';
import { formatListenerEvent } from '@grevy/api/plain-words';
import { quotedList } from '../quoted-list.js';

type ElementInstance = ReturnType<EngineState['instanceOf']>;

export interface WaitingToken {
  readonly elementId: string;
  /** What the token waits for, such as `for a worker that takes jobs of type 'charge'`. */
  readonly reason: string;
}

/** Returns the tokens of a process instance at its innermost elements, in the order of their arrival. */
export function waitingTokens(state: EngineState, processInstanceKey: Key): readonly WaitingToken[] {
  const instance = state.elementInstances.get(processInstanceKey);
  const tokens = instance === undefined ? [] : tokensIn(state, instance);
  if (!state.suspensions.has(processInstanceKey)) return tokens;
  return tokens.map(({ elementId, reason }) => ({
    elementId,
    reason: `for the instance to be resumed, and then ${reason}`,
  }));
}

function tokensIn(state: EngineState, scope: ElementInstance): readonly WaitingToken[] {
  const children = [...state.childrenOf(scope.key)];
  const joins = Map.groupBy(scope.takenSequenceFlows, ({ gatewayId }) => gatewayId);
  const atJoins = [...joins].map(([elementId, flows]) => ({
    elementId,
    reason: `for its other incoming flows; ${quotedList(flows.map((flow) => flow.sequenceFlowId))} ${flows.length === 1 ? 'has' : 'have'} been taken`,
  }));
  const inside = children.flatMap((child) => {
    const own = reasonsOf(state, child);
    const below = tokensIn(state, child);
    const isAdHoc = child.value.bpmnElementType === 'AD_HOC_SUB_PROCESS';
    // An ad-hoc sub-process with a job is listed in addition to its children, because that job waits too.
    if (below.length > 0 && !(isAdHoc && child.jobKey > 0)) return below;
    const reason = own.length > 0 ? own.join(', or ') : 'for something that the engine does not name';
    return [{ elementId: child.value.elementId, reason }, ...below];
  });
  const tokens = [...inside, ...atJoins];
  if (tokens.length > 0 || scope.value.bpmnElementType !== 'PROCESS') return tokens;
  // The scope itself is reported, because a process has no active child while its own execution listeners run.
  return reasonsOf(state, scope).map((reason) => ({ elementId: scope.value.elementId, reason }));
}

/** Lists all that a running instance waits for, in the form of a server's wait states. */
export function waitStatesOf(state: EngineState, processInstanceKey: Key): Case['waitingFor'] {
  const statesIn = (scope: ElementInstance): Case['waitingFor'] => {
    const { elementId, bpmnElementType } = scope.value;
    const reasons: CaseWaitReason[] = waitsOf(state, scope).map(({ reason }) => reason);
    if (state.suspensions.has(scope.key)) reasons.unshift({ kind: 'SUSPENDED' });
    if (bpmnElementType === 'MULTI_INSTANCE_BODY') reasons.push({ kind: 'MULTI_INSTANCE' });
    const joinIds = new Set(scope.takenSequenceFlows.map(({ gatewayId }) => gatewayId));
    return [
      ...[...state.childrenOf(scope.key)].flatMap(statesIn),
      ...[...joinIds].map((id) => ({ elementId: id, reason: { kind: 'JOIN' as const } })),
      ...reasons.map((reason) => ({ elementId, reason })),
    ];
  };
  const instance = state.elementInstances.get(processInstanceKey);
  return instance === undefined ? [] : statesIn(instance);
}

/** One thing that an element waits for, as data and in words. */
interface Wait {
  readonly reason: CaseWaitReason;
  readonly text: string;
}

function reasonsOf(state: EngineState, instance: ElementInstance): readonly string[] {
  return waitsOf(state, instance).map(({ text }) => text);
}

function waitsOf(state: EngineState, instance: ElementInstance): readonly Wait[] {
  const { key, jobKey, calledChildInstanceKey: calledKey } = instance;
  const incidentKey = state.incidentOfElement(key) ?? (jobKey > 0 ? state.incidentOfJob(jobKey) : undefined);
  const incident = incidentKey === undefined ? undefined : state.incidents.get(incidentKey);
  if (incident !== undefined) {
    const { errorType, errorMessage } = incident.value;
    const text = `for its incident to be resolved: ${errorType}: ${errorMessage}`;
    return [{ reason: { kind: 'INCIDENT', errorType, errorMessage }, text }];
  }
  const waits = [...(jobKey > 0 ? jobWait(state, jobKey) : userTaskWait(state, key))];
  if (instance.value.bpmnElementType === 'AD_HOC_SUB_PROCESS' && waits.length === 0)
    waits.push({ reason: { kind: 'AD_HOC_ACTIVATION' }, text: 'for one of its elements to be activated' });
  if (calledKey > 0) {
    const text = `for the called process ${calledReason(state, calledKey)}`;
    waits.push({ reason: { kind: 'CALLED_PROCESS', calledProcessInstanceKey: keyToText(calledKey) }, text });
  }
  if (state.compensationSubscriptions.isWaiting(key))
    waits.push({ reason: { kind: 'COMPENSATION' }, text: 'for its compensation handlers' });
  return [...waits, ...eventWaits(state, instance)];
}

function eventWaits(state: EngineState, instance: ElementInstance): readonly Wait[] {
  const { key } = instance;
  const wait = (event: string, reason: Extract<CaseWaitReason, { targetElementId: string }>): Wait => ({
    reason,
    text: `for the ${event}${elsewhere(reason.targetElementId, instance)}`,
  });
  const messages = state.processMessageSubscriptions
    .ofElement(key)
    .map(({ value: { messageName, correlationKey, elementId } }) =>
      wait(`message '${messageName}' with correlation key '${correlationKey}'`, {
        kind: 'MESSAGE',
        targetElementId: elementId,
        messageName,
        correlationKey,
      }),
    );
  const signals = state.signalSubscriptions
    .ofSubscriber(key)
    .map(({ value: { signalName, catchEventId } }) =>
      wait(`signal '${signalName}'`, { kind: 'SIGNAL', targetElementId: catchEventId, signalName }),
    );
  const conditions = state.conditionalSubscriptions
    .ofSubscriber(key)
    .map(({ value: { condition, catchEventId } }) =>
      wait(`condition '${condition}'`, { kind: 'CONDITION', targetElementId: catchEventId, condition }),
    );
  const timers = [...state.timers.ofOwner(key)].map(({ value: { dueDate, targetElementId } }) =>
    wait(`timer ${dateText(dueDate)}`, {
      kind: 'TIMER',
      targetElementId,
      dueDate: new Date(dueDate).toISOString(),
    }),
  );
  return [...messages, ...signals, ...conditions, ...timers];
}

function jobWait(state: EngineState, jobKey: Key): readonly Wait[] {
  const job = state.jobs.get(jobKey);
  if (job === undefined) return [];
  const { type, worker, deadline, recurringTime, errorMessage, jobListenerEventType } = job.value;
  const listener =
    jobListenerEventType === 'UNSPECIFIED' ? '' : ` (${formatListenerEvent(jobListenerEventType)} listener)`;
  const wait = (kind: 'JOB' | 'JOB_ACTIVATED' | 'JOB_BACKOFF', text: string): readonly Wait[] => [
    { reason: type === USER_TASK_JOB_TYPE ? { kind: 'USER_TASK' } : { kind, jobType: type }, text },
  ];
  if (job.backingOff) {
    return wait(
      'JOB_BACKOFF',
      `to retry its job of type '${type}'${listener} ${dateText(recurringTime)}; it has failed: ${errorMessage}`,
    );
  }
  if (job.state === 'ACTIVATED') {
    return wait(
      'JOB_ACTIVATED',
      `for the worker '${worker}', which has its job of type '${type}'${listener} until ${new Date(deadline).toISOString()}`,
    );
  }
  return wait('JOB', `for a worker that takes jobs of type '${type}'${listener}`);
}

function userTaskWait(state: EngineState, elementInstanceKey: Key): readonly Wait[] {
  const assignee = state.userTasks.ofElement(elementInstanceKey)?.value.assignee;
  if (assignee === undefined) return [];
  const text = `for ${assignee === '' ? 'somebody' : `'${assignee}'`} to complete its user task`;
  return [{ reason: { kind: 'USER_TASK' }, text }];
}

function calledReason(state: EngineState, key: Key): string {
  const called = state.elementInstances.get(key);
  if (called === undefined) return 'to end';
  const inside = tokensIn(state, called).map(({ elementId, reason }) => `at '${elementId}' ${reason}`);
  return `'${called.value.bpmnProcessId}', which waits ${inside.join(' and ')}`;
}

/** Names the catch event if it differs from the waiting element, as for a boundary event or an event after a gateway. */
function elsewhere(targetElementId: string, { value }: ElementInstance): string {
  return targetElementId === value.elementId ? '' : ` of '${targetElementId}'`;
}

function dateText(epochMs: number): string {
  return `at ${new Date(epochMs).toISOString()}`;
}
