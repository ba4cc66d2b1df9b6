/** Formats the reason why an element of an instance waits, as one human-readable line. */
import type { Items, JobType, ListedProblem, WaitingReason, WaitState } from '@grevy/api';
import { connectorAdvice } from '@grevy/api/connector-types';
import { summaryOf } from '@grevy/api/error-messages';
import { citeBackoffPolicy, citeHoldingPolicy, citeLimits } from '@grevy/api/job-policy-words';
import { formatListenerEvent, incidentInPlainWords, KEPT_RESULT_NAMES } from '@grevy/api/plain-words';
import { problemOfWaitState } from '@grevy/api/job-problems';
import { problemWordsOf } from '@grevy/api/problem-words';
import type { ProcessOfJob } from '@grevy/api/worker-presence';
import { formatUnknownKind } from '@grevy/api/unknown-kind';
import { formatDate } from '../terminal/format-date.js';
import { listedProblems } from './listed-problems.js';
import type { RestClient } from './rest-client.js';

interface WaitContext {
  readonly jobTypes: readonly JobType[];
  readonly problems: readonly ListedProblem[];
}

export async function waitContextOf(places: readonly WaitState[], rest: RestClient): Promise<WaitContext> {
  const has = (kind: WaitingReason['kind']) => places.some(({ reason }) => reason.kind === kind);
  return {
    jobTypes: has('JOB') ? (await rest.send<Items<JobType>>('GET', '/grevy/job-types')).items : [],
    problems: has('JOB') || has('USER_TASK') ? await listedProblems(rest, {}) : [],
  };
}

/** Describes the error in one line, without a stack trace. */
export function formatError({
  errorType,
  errorMessage,
}: {
  readonly errorType: string;
  readonly errorMessage: string;
}): string {
  return `${errorType}: ${summaryOf(incidentInPlainWords(errorType, errorMessage))}`;
}

export function formatReason(
  place: WaitState,
  { jobTypes, problems }: WaitContext,
  process: ProcessOfJob,
): string {
  const { elementId, elementType, reason, missingPermission } = place;
  const problem = formatProblem(problemOfWaitState(problems, place, process));
  switch (reason.kind) {
    case 'BANNED':
      return `nothing any more: an error of the engine has stopped the instance: ${reason.message}`;
    case 'SUSPENDED':
      return `its resumption: suspended${reason.suspendedBy === null ? '' : ` by ${reason.suspendedBy}`} at ${formatDate(reason.suspendedDate)}`;
    case 'INCIDENT':
      return `incident ${reason.incidentKey}: ${formatError(reason)}`;
    case 'JOB': {
      if (reason.keptResult !== undefined)
        return `the resumption, at which the ${KEPT_RESULT_NAMES[reason.keptResult]} that a worker has reported for the job of type "${reason.jobType}"${listenerOf(reason)} takes effect`;
      const status = jobTypes.find(({ type }) => type === reason.jobType);
      const policy = citeHoldingPolicy(reason.policies, status);
      if (policy !== undefined) return `the ${policy} to release its job${listenerOf(reason)}`;
      const limits = citeLimits(reason.policies).map((limit) => `, under the ${limit}`);
      return `a worker${reason.isLeased === true ? ' with leases' : ''} for jobs of type "${reason.jobType}"${listenerOf(reason)}${limits.join('')}${problem || workersOf(status)}`;
    }
    case 'JOB_ACTIVATED':
      return `worker "${reason.worker}", which has the job of type "${reason.jobType}"${listenerOf(reason)} until ${formatDate(reason.deadline)}`;
    case 'JOB_BACKOFF': {
      const policy = citeHoldingPolicy(reason.policies, undefined) ?? citeBackoffPolicy(reason.policies);
      return `the next retry at ${formatDate(reason.retryDate)}, ${reason.retries} left${policy === undefined ? '' : `, under the ${policy}`}; failed with: ${summaryOf(reason.errorMessage)}`;
    }
    case 'USER_TASK':
      return `${people(reason)} to complete the user task ${reason.jobKey}${overdue(reason.dueDate)}${problem}`;
    case 'TIMER':
      return `the timer${of(reason.targetElementId, elementId)}, due ${formatDate(reason.dueDate)}`;
    case 'MESSAGE':
      return `the message "${reason.messageName}" with the correlation key "${reason.correlationKey}"${of(reason.targetElementId, elementId)}`;
    case 'SIGNAL':
      return `the signal "${reason.signalName}"${of(reason.targetElementId, elementId)}`;
    case 'CONDITION':
      return `the condition "${reason.condition}"${of(reason.targetElementId, elementId)}`;
    case 'CALLED_PROCESS':
      if (missingPermission !== undefined)
        return `the called process instance ${reason.calledProcessInstanceKey}, which is blocked by an incident; reading it needs the permission ${missingPermission}`;
      if (reason.waitsFor !== undefined) {
        const { place: inner } = reason.waitsFor;
        // The known problems belong to the parent's process, so they are not passed on for the called instance.
        const awaited = formatReason(inner, { jobTypes, problems: [] }, process);
        return `the called process instance ${reason.calledProcessInstanceKey}, which waits at ${inner.elementId} for ${awaited}`;
      }
      return `the called process instance ${reason.calledProcessInstanceKey}${reason.incident === undefined ? '' : `, which is blocked at ${reason.incident.elementId}`}`;
    case 'AD_HOC_ACTIVATION':
      return 'a client to activate one of its elements';
    case 'COMPENSATION':
      return 'the compensation handlers that it has started';
    case 'JOIN': {
      const { arrivedFlowIds: arrived, missingFlowIds: missing, deadlock } = reason;
      if (deadlock !== undefined)
        return `a repair of its deadlock: no token can arrive on ${deadlock.unreachableFlowIds.join(', ')} any more. ${deadlock.repair}`;
      if (elementType === 'INCLUSIVE_GATEWAY') {
        return `the branches that are still running: ${arrived.join(', ')} arrived, ${missing.join(', ')} may still arrive`;
      }
      return `other branches: ${arrived.length} of ${arrived.length + missing.length} have arrived, not ${missing.join(', ')}`;
    }
    case 'MULTI_INSTANCE': {
      const { done, active, total, withIncident, skipped } = reason;
      const left = skipped === undefined ? '' : `, ${skipped} skipped`;
      const failed = withIncident === 0 ? '' : `, ${withIncident} with an incident`;
      return `its instances: ${done} of ${total === 0 ? done + active : total} done${left}${failed}`;
    }
    default:
      return formatUnknownKind(reason);
  }
}

function overdue(dueDate: string | null): string {
  return dueDate !== null && Date.parse(dueDate) < Date.now() ? `, overdue since ${formatDate(dueDate)}` : '';
}

function listenerOf({ listenerEventType: type }: { readonly listenerEventType: string }): string {
  return type === 'UNSPECIFIED' ? '' : ` (${formatListenerEvent(type)} listener)`;
}

function formatProblem(problem: ListedProblem | undefined): string {
  if (problem === undefined) return '';
  const description = problemWordsOf(problem.kind).describe(problem);
  if (problem.kind !== 'unserved-jobs') return `. ${description}`;
  return problem.missingPermission === undefined
    ? ['; no worker is polling for them', connectorAdvice(problem.jobType ?? '') ?? []].flat().join('. ')
    : `; no worker can activate them. ${description}`;
}

/**
 * Describes the workers that one gateway knows. If it knows none, the text is empty, because another gateway may still have some.
 */
function workersOf({ streams = 0, workers = [] }: Partial<JobType> = {}): string {
  if (streams > 0) return '; a job stream is open';
  return workers.length === 0 ? '' : `; polled by ${workers.map(({ name }) => `"${name}"`).join(', ')}`;
}

function people({
  assignee,
  candidateGroups,
  candidateUsers,
}: Extract<WaitingReason, { kind: 'USER_TASK' }>): string {
  if (assignee !== null) return assignee;
  const candidates = [...candidateUsers, ...candidateGroups.map((group) => `the group ${group}`)];
  return candidates.length === 0 ? 'somebody' : candidates.join(' or ');
}

/** Returns ` of TARGET` if the event belongs to another element than the waiting one, as a boundary event does. */
function of(target: string, waiting: string): string {
  return target === waiting || target === '' ? '' : ` of ${target}`;
}
