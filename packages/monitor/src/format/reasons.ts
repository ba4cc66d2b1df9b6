/** Explains in words why an element instance is waiting, and lists the actions that can make it continue. */
import type { JobType, ListedProblem, WaitingReason, WaitState, Worker } from '@grevy/api';
import { CONNECTOR_NAMES, connectorAdvice, HOW_TO_START_CONNECTORS } from '@grevy/api/connector-types';
import { summaryOf } from '@grevy/api/error-messages';
import { citeBackoffPolicy, citeHoldingPolicy, citeLimits } from '@grevy/api/job-policy-words';
import {
  formatListenerEvent,
  incidentInPlainWords,
  isOutOfRetries,
  KEPT_RESULT_NAMES,
} from '@grevy/api/plain-words';
import { problemOfWaitState } from '@grevy/api/job-problems';
import { advise, problemWordsOf } from '@grevy/api/problem-words';
import { formatUnserved, isThere, type ProcessOfJob } from '@grevy/api/worker-presence';
import { formatUnknownKind } from '@grevy/api/unknown-kind';
import type { StateName } from '../parts/icon.js';
import type { Names } from '../people/names.js';
import type { MayRepair } from '../sign-in/repairs.js';
import { counted, numberText } from './numbers.js';
import { durationText, timeText } from './times.js';

export type ActionName =
  | 'fix'
  | 'complete'
  | 'fail'
  | 'throw'
  | 'prioritize'
  | 'complete-task'
  | 'publish'
  | 'broadcast'
  | 'activate'
  | 'fire'
  | 'reschedule'
  | 'set-variables';

export interface ReasonMessages {
  readonly state: StateName;
  readonly title: string;
  /** A short form of the title without the element's name, for lists that show the name separately. */
  readonly short: string;
  readonly detail: string;
  /** The whole message of an incident or a failed job. */
  readonly error?: string;
  /** Says what will happen next, or why nothing will. */
  readonly outlook?: string;
  readonly actions: readonly ActionName[];
}

interface MonitorContext {
  /** The status of all job types, or undefined while it is loading. */
  readonly jobTypes: readonly JobType[] | undefined;
  readonly problems: readonly ListedProblem[] | undefined;
  readonly process: ProcessOfJob | undefined;
  /** Returns the name of an element or a flow of this process. */
  nameOf(id: string): string;
  /** Returns the names of the source elements of these sequence flows. */
  sourcesOf(flowIds: readonly string[]): readonly string[];
  readonly names: Names;
  /** Checks whether the user may repair a kind of problem. It is absent on screens that show no repair advice. */
  readonly mayRepair?: MayRepair;
  readonly now: number;
}

const WITH_JOB: readonly ActionName[] = ['complete', 'fail', 'throw'];
const JOB_ACTIONS: Readonly<Record<string, readonly ActionName[]>> = {
  // A listener cannot throw a BPMN error.
  EXECUTION_LISTENER: ['complete', 'fail'],
  AD_HOC_SUB_PROCESS: ['activate', ...WITH_JOB],
};

/**
 * Describes a wait state of a suspended instance. It offers no actions and reports no missing worker, because nothing continues
 * until the instance is resumed.
 */
export function whileSuspended(place: WaitState, around: MonitorContext): ReasonMessages {
  const words = messageOf(place, { ...around, jobTypes: undefined, problems: undefined });
  if (words.state === 'suspended') return words;
  const state = words.state === 'incident' ? words.state : 'wait';
  return { ...words, state, outlook: 'Continues after the instance is resumed.', actions: [] };
}

export function messageOf(place: WaitState, around: MonitorContext): ReasonMessages {
  const { elementType, reason } = place;
  const elementName = subjectOf(place);
  const problem = around.process && problemOfWaitState(around.problems ?? [], place, around.process);
  switch (reason.kind) {
    case 'BANNED':
      return {
        state: 'incident',
        title: 'Engine error: this instance has stopped',
        short: 'Engine error: this instance has stopped',
        detail: `The error occurred at record ${numberText(reason.position)}. This instance cannot continue; ${around.mayRepair?.('banned-instances') === false ? 'ask an operator to ' : ''}cancel it and start a new one.`,
        actions: [],
      };
    case 'SUSPENDED': {
      const by = reason.suspendedBy === null ? '' : ` by ${reason.suspendedBy}`;
      return {
        state: 'suspended',
        title: `This instance was suspended${by}`,
        short: `Suspended${by}`,
        detail: 'Nothing moves until it is resumed.',
        actions: [],
      };
    }
    case 'INCIDENT':
      return incident(elementName, reason);
    case 'JOB':
      return job(elementName, reason, around, problem);
    case 'JOB_ACTIVATED':
      return {
        state: 'active',
        title: `${elementName} is being processed by ${reason.worker === '' ? 'a worker' : reason.worker}`,
        short: `Being processed by ${reason.worker === '' ? 'a worker' : reason.worker}`,
        detail: `The job times out at ${timeText(reason.deadline)}. Another worker can then activate it.`,
        actions: [],
      };
    case 'JOB_BACKOFF':
      return {
        state: 'active',
        title: `${elementName} will be retried ${dueIn(reason.retryDate, around.now)}`,
        short: `Next retry ${dueIn(reason.retryDate, around.now)}`,
        detail: backoffText(reason),
        ...lastErrorOf(reason),
        actions: [],
      };
    case 'USER_TASK':
      if (problem !== undefined) {
        return {
          state: 'idle',
          title: `Nobody sees ${elementName}`,
          short: 'Nobody sees this task',
          detail: problemWordsOf(problem.kind).describe(problem),
          actions: ['complete-task'],
        };
      }
      return openTask(elementName, reason, around);
    case 'TIMER':
      return {
        state: 'active',
        title: `Timer ‘${around.nameOf(reason.targetElementId)}’ is due ${dueIn(reason.dueDate, around.now)} (${timeText(reason.dueDate)})`,
        short: `Timer due ${dueIn(reason.dueDate, around.now)} (${timeText(reason.dueDate)})`,
        detail: effectOf(place, 'The timer fires') ?? 'The instance then continues automatically.',
        ...(reason.repetitions === -1 && { outlook: 'The timer fires repeatedly.' }),
        actions: ['fire', 'reschedule'],
      };
    case 'MESSAGE':
      return {
        state: 'active',
        title: `Waiting for message ‘${reason.messageName}’`,
        short: `Waiting for message ‘${reason.messageName}’`,
        detail:
          `Correlation key: ${reason.correlationKey}. ${effectOf(place, 'It is received') ?? ''}`.trim(),
        actions: ['publish'],
      };
    case 'SIGNAL':
      return {
        state: 'active',
        title: `Waiting for signal ‘${reason.signalName}’`,
        short: `Waiting for signal ‘${reason.signalName}’`,
        detail:
          effectOf(place, 'It is received') ?? 'A signal triggers every instance that is waiting for it.',
        actions: ['broadcast'],
      };
    case 'CONDITION':
      return {
        state: 'active',
        title: `${around.nameOf(reason.targetElementId)} is waiting for a condition`,
        short: `Waiting for condition ${reason.condition}`,
        detail: `${reason.condition} is evaluated whenever one of its variables is ${reason.variableEvents.map((kind) => `${kind}d`).join(' or ')}.`,
        actions: ['set-variables'],
      };
    case 'CALLED_PROCESS':
      if (reason.incident !== undefined) return calledIncident(elementName, reason.incident);
      if (place.missingPermission !== undefined) {
        return {
          state: 'incident',
          title: `${elementName} is blocked by an incident in a called process`,
          short: 'Incident in a called process',
          detail: `To see the incident, you need the permission ${place.missingPermission} on that process.`,
          actions: [],
        };
      }
      if (reason.waitsFor !== undefined) return calledWait(elementName, reason.waitsFor.place, around);
      return {
        state: 'active',
        title: `${elementName} is waiting for the called process`,
        short: 'Waiting for the called process',
        detail: 'It continues when the called instance completes.',
        actions: [],
      };
    case 'AD_HOC_ACTIVATION':
      return {
        state: 'idle',
        title: `${elementName} is waiting for an element to be activated`,
        short: 'Waiting for an element to be activated',
        detail: 'This ad-hoc sub-process has no active elements.',
        actions: ['activate'],
      };
    case 'COMPENSATION':
      return {
        state: 'wait',
        title: `${elementName} is waiting for its compensation handlers`,
        short: 'Waiting for compensation handlers',
        detail: 'It continues when all of them have completed.',
        actions: [],
      };
    case 'JOIN':
      if (reason.deadlock !== undefined)
        return {
          state: 'idle',
          title: `${elementName} is deadlocked`,
          short: 'Deadlocked',
          detail: `No token can arrive any more from: ${around.sourcesOf(reason.deadlock.unreachableFlowIds).join(', ')}.`,
          outlook: advise(reason.deadlock.repair, around.mayRepair?.('deadlocks')),
          actions: [],
        };
      return {
        state: 'wait',
        title: `${elementName}: ${branchesText(reason)} branches arrived`,
        short: `${branchesText(reason)} branches arrived`,
        detail: `${elementType === 'INCLUSIVE_GATEWAY' ? 'Waiting for the branches that can still arrive from' : 'Waiting for'}: ${around.sourcesOf(reason.missingFlowIds).join(', ')}.`,
        actions: [],
      };
    case 'MULTI_INSTANCE': {
      const total = Math.max(reason.total, reason.done + reason.active);
      const skipped = reason.skipped === undefined ? '' : `, ${numberText(reason.skipped)} skipped`;
      const done = `${numberText(reason.done)} of ${numberText(total)} completed${skipped}`;
      return {
        state: 'active',
        title: `${elementName}: ${done}`,
        short: done,
        detail:
          reason.withIncident === 0 ? '' : `${counted(reason.withIncident, 'has', 'have')} an incident.`,
        actions: [],
      };
    }
    default: {
      const kind = formatUnknownKind(reason);
      return {
        state: 'wait',
        title: `${elementName} is waiting: ${kind}`,
        short: `Waiting: ${kind}`,
        detail: '',
        actions: [],
      };
    }
  }
}

/** Returns the subject of the message: the element's name, or its listener if the element is waiting for a listener's job. */
function subjectOf({ elementName, reason }: WaitState): string {
  if (!('listenerEventType' in reason) || reason.listenerEventType === 'UNSPECIFIED') return elementName;
  return `The ${formatListenerEvent(reason.listenerEventType)} listener of ${elementName}`;
}

export function branchesText(reason: Extract<WaitingReason, { kind: 'JOIN' }>): string {
  const arrived = reason.arrivedFlowIds.length;
  return `${arrived} of ${arrived + reason.missingFlowIds.length}`;
}

function incident(elementName: string, reason: Extract<WaitingReason, { kind: 'INCIDENT' }>): ReasonMessages {
  const hasFailed = isOutOfRetries(reason.errorType) || reason.errorType === 'UNHANDLED_ERROR_EVENT';
  const message = incidentInPlainWords(reason.errorType, reason.errorMessage);
  return {
    state: 'incident',
    title: `${elementName} ${hasFailed ? failedText(reason.failures) : 'cannot continue'}`,
    short: summaryOf(message),
    detail: '',
    error: message,
    actions: ['fix'],
  };
}

function openTask(elementName: string, task: UserTaskReason, { names, now }: MonitorContext): ReasonMessages {
  const { assignee, dueDate } = task;
  const who = assignee === null ? candidatesText(task, names) || 'a user' : names.user(assignee);
  const isOverdue = dueDate !== null && Date.parse(dueDate) < now;
  return {
    state: 'active',
    title: `${elementName} is ${isOverdue ? 'overdue and ' : ''}waiting for a user`,
    short: `${isOverdue ? 'Overdue, waiting' : 'Waiting'} for ${who}`,
    detail: assignmentText(task, names) + (isOverdue ? ` It was due ${timeText(dueDate)}.` : ''),
    actions: ['complete-task'],
  };
}

/**
 * Describes a call activity by what its called instance is waiting for. Other elements of the called process appear by ID and not
 * by name, because the model of that process is not loaded.
 */
function calledWait(elementName: string, inner: WaitState, around: MonitorContext): ReasonMessages {
  const { short, title } = messageOf(inner, {
    ...around,
    process: undefined,
    nameOf: (id) => (id === inner.elementId ? inner.elementName : id),
    sourcesOf: (ids) => ids,
  });
  return {
    state: 'active',
    title: `${elementName} is waiting for the called process`,
    short: `${inner.elementName}: ${short}`,
    detail: inner.reason.kind === 'USER_TASK' ? `${inner.elementName}: ${short}.` : `${title}.`,
    actions: [],
  };
}

function calledIncident(
  elementName: string,
  called: NonNullable<Extract<WaitingReason, { kind: 'CALLED_PROCESS' }>['incident']>,
): ReasonMessages {
  const message = incidentInPlainWords(called.errorType, called.errorMessage);
  return {
    state: 'incident',
    title: `${elementName} is blocked at ${called.elementName} in the called process`,
    short: `${called.elementName}: ${summaryOf(message)}`,
    detail: '',
    error: message,
    actions: [],
  };
}

/**
 * Returns a sentence saying that an event, such as a boundary timer, fires only if the waiting element has not ended by then.
 * Returns undefined if the waiting element is that event itself.
 */
function effectOf(
  { elementId, elementName, elementType, reason }: WaitState,
  happens: string,
): string | undefined {
  if (!('targetElementId' in reason) || reason.targetElementId === elementId) return undefined;
  return elementType === 'EVENT_BASED_GATEWAY'
    ? `${happens} unless another event of ${elementName} comes first.`
    : `${happens} only if ${elementName} has not ended by then.`;
}

function lastErrorOf({ errorMessage }: { readonly errorMessage: string }): Pick<ReasonMessages, 'error'> {
  return errorMessage === '' ? {} : { error: errorMessage };
}

/** Returns `failed`, or a text such as `failed 3 times` after several failures. */
function failedText(failures: number): string {
  return failures > 1 ? `failed ${numberText(failures)} times` : 'failed';
}

function job(
  elementName: string,
  reason: Extract<WaitingReason, { kind: 'JOB' }>,
  { jobTypes, now }: MonitorContext,
  problem: ListedProblem | undefined,
): ReasonMessages {
  const { jobType: type, failures, keptResult } = reason;
  if (keptResult !== undefined) {
    return {
      state: 'wait',
      title: `${elementName} has a result that waits for the resumption`,
      short: 'A result waits for the resumption',
      detail: `Its worker has reported a ${KEPT_RESULT_NAMES[keptResult]}, which is kept until then.`,
      actions: [],
    };
  }
  const actions = [...(JOB_ACTIONS[reason.jobKind] ?? WITH_JOB), 'prioritize' as const];
  const notes = [
    ...(reason.priority === undefined ? [] : [`Its priority is ${reason.priority}.`]),
    ...(failures === 0 ? [] : [triesText(reason)]),
  ];
  const status = jobTypes?.find((each) => each.type === type);
  const policy = citeHoldingPolicy(reason.policies, status);
  if (policy !== undefined) {
    return {
      state: 'wait',
      title: `${elementName} is held by the ${policy}`,
      short: `Held by the ${policy}`,
      detail: notes.join(' '),
      ...lastErrorOf(reason),
      actions,
    };
  }
  notes.push(...citeLimits(reason.policies).map((limit) => `The ${limit} applies.`));
  if (reason.isLeased === true) {
    return {
      state: 'active',
      title: `${elementName} is waiting for a worker with leases`,
      short: `Waiting for a worker with leases: ${type}`,
      detail: [
        `This job has been leased before, so workers that poll for ‘${type}’ without leases skip it.`,
        ...notes,
      ].join(' '),
      ...lastErrorOf(reason),
      actions,
    };
  }
  const description =
    problem === undefined ? pollingText(status, now) : [problemWordsOf(problem.kind).describe(problem)];
  const detail = [...description, ...notes].join(' ');
  if (problem?.kind !== 'unserved-jobs') {
    return {
      state: problem === undefined ? 'active' : 'idle',
      title: `${elementName} is waiting for a worker`,
      short: `Waiting for a worker: ${type}`,
      detail,
      ...lastErrorOf(reason),
      actions,
    };
  }
  if (problem.missingPermission !== undefined) {
    const title = `No worker can activate ‘${type}’`;
    return { state: 'idle', title, short: title, detail, ...lastErrorOf(reason), actions };
  }
  const connector = CONNECTOR_NAMES.get(type);
  const title =
    connector === undefined
      ? `No worker is polling for ‘${type}’`
      : `The ${connector} connector is not running`;
  const advice = connector === undefined ? connectorAdvice(type) : HOW_TO_START_CONNECTORS;
  return {
    state: 'idle',
    title,
    short: title,
    detail: [advice ?? [], status === undefined ? [] : lastWorkerText(status, problem, now), notes]
      .flat()
      .join(' '),
    ...lastErrorOf(reason),
    outlook: `The instance continues when ${connector === undefined ? 'a worker starts' : 'the connectors start'}.`,
    actions,
  };
}

/**
 * Returns a sentence about how many workers are polling. If none is, it returns no sentence: the status covers only one gateway,
 * so workers may still be polling at other gateways.
 */
function pollingText(status: JobType | undefined, now: number): readonly string[] {
  const count = status?.workers.filter((worker) => isThere(worker, now)).length ?? 0;
  return status && count > 0
    ? [`${counted(count, 'worker is', 'workers are')} polling for ‘${status.type}’.`]
    : [];
}

/** Returns the worker that polled most recently. The server only knows the workers that have polled since it started. */
export function lastWorkerOf(status: JobType | undefined): Worker | undefined {
  return [...(status?.workers ?? [])].sort((a, b) => a.lastAskedDate.localeCompare(b.lastAskedDate)).at(-1);
}

function lastWorkerText(status: JobType, process: ProcessOfJob, now: number): string {
  const last = lastWorkerOf(status);
  if (last !== undefined && isThere(last, now))
    return formatUnserved({ ...process, missingPermission: null });
  if (last !== undefined) {
    const name = last.name === '' ? '' : `, ${last.name},`;
    return `The last worker${name} stopped polling at ${timeText(last.lastAskedDate)}.`;
  }
  const { lastActivationDate } = status;
  return lastActivationDate === null
    ? 'No worker has polled yet.'
    : `The last job was activated at ${timeText(lastActivationDate)}.`;
}

type UserTaskReason = Extract<WaitingReason, { kind: 'USER_TASK' }>;

/** Formats the candidates of a task, such as `group Warehouse, Mia Torres`. Returns an empty string if there are none. */
function candidatesText({ candidateGroups, candidateUsers }: UserTaskReason, names: Names): string {
  return [
    ...candidateGroups.map((group) => `group ${names.group(group)}`),
    ...candidateUsers.map(names.user),
  ].join(', ');
}

function assignmentText(reason: UserTaskReason, names: Names): string {
  if (reason.assignee !== null) return `Assigned to ${names.user(reason.assignee)}.`;
  const candidates = candidatesText(reason, names);
  return candidates === '' ? 'Unassigned.' : `Unassigned. Candidates: ${candidates}.`;
}

function backoffText(reason: Extract<WaitingReason, { kind: 'JOB_BACKOFF' }>): string {
  const backoff = citeBackoffPolicy(reason.policies);
  const pause = citeHoldingPolicy(reason.policies, undefined);
  return [
    triesText(reason),
    ...(backoff === undefined ? [] : [`The ${backoff} sets the delay, unless the worker has named one.`]),
    ...(pause === undefined ? [] : [`The retry also waits for the ${pause}.`]),
  ].join(' ');
}

/** Formats the failures and retries of a job, such as `Failed once, 2 retries left.` */
function triesText({ failures, retries }: { failures: number; retries: number }): string {
  const times = failures === 1 ? 'once' : `${numberText(failures)} times`;
  return `Failed ${times}, ${retries === 1 ? '1 retry' : `${retries} retries`} left.`;
}

function dueIn(date: string, now: number): string {
  const ms = Date.parse(date) - now;
  return ms < 1_000 ? 'now' : `in ${durationText(ms)}`;
}
