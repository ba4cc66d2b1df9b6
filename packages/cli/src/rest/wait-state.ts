/** Why a place of an instance waits, in one line for people. */
import type { JobType, WaitingReason, WaitState } from '@grevy/api';
import { connectorAdvice } from '@grevy/api/connector-types';
import { summaryOf } from '@grevy/api/error-messages';
import { citeBackoffPolicy, citeHoldingPolicy, citeLimits } from '@grevy/api/job-policy-words';
import { formatListenerEvent, incidentInPlainWords } from '@grevy/api/plain-words';
import { formatDate } from '../terminal/format-date.js';
import { formatUnserved, isStreamed, type ProcessOfJob, unservedIn } from '@grevy/api/worker-presence';

/** What is wrong, in one line and without a stack trace. */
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
  { elementId, elementType, reason, missingPermission }: WaitState,
  jobTypes: readonly JobType[],
  process: ProcessOfJob,
): string {
  switch (reason.kind) {
    case 'BANNED':
      return `nothing any more: an error of the engine has stopped the instance: ${reason.message}`;
    case 'SUSPENDED':
      return `its resumption: suspended${reason.suspendedBy === null ? '' : ` by ${reason.suspendedBy}`} at ${formatDate(reason.suspendedDate)}`;
    case 'INCIDENT':
      return `incident ${reason.incidentKey}: ${formatError(reason)}`;
    case 'JOB': {
      const status = jobTypes.find(({ type }) => type === reason.jobType);
      const policy = citeHoldingPolicy(reason.policies, status);
      if (policy !== undefined) return `the ${policy} to release its job${listenerOf(reason)}`;
      const limits = citeLimits(reason.policies).map((limit) => `, under the ${limit}`);
      return `a worker${reason.isLeased === true ? ' with leases' : ''} for jobs of type "${reason.jobType}"${listenerOf(reason)}${limits.join('')}; ${workersAsking(reason.jobType, jobTypes, process)}`;
    }
    case 'JOB_ACTIVATED':
      return `worker "${reason.worker}", which has the job of type "${reason.jobType}"${listenerOf(reason)} until ${formatDate(reason.deadline)}`;
    case 'JOB_BACKOFF': {
      const policy = citeHoldingPolicy(reason.policies, undefined) ?? citeBackoffPolicy(reason.policies);
      return `the next retry at ${formatDate(reason.retryDate)}, ${reason.retries} left${policy === undefined ? '' : `, under the ${policy}`}; failed with: ${summaryOf(reason.errorMessage)}`;
    }
    case 'USER_TASK':
      return `${people(reason)} to complete the user task ${reason.jobKey}`;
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
      return `the called process instance ${reason.calledProcessInstanceKey}${reason.incident === undefined ? '' : `, which is blocked at ${reason.incident.elementId}`}`;
    case 'AD_HOC_ACTIVATION':
      return 'a client to activate one of its elements';
    case 'COMPENSATION':
      return 'the compensation handlers that it has started';
    case 'JOIN': {
      const { arrivedFlowIds: arrived, missingFlowIds: missing } = reason;
      if (elementType === 'INCLUSIVE_GATEWAY') {
        return `the branches that are still running: ${arrived.join(', ')} arrived, ${missing.join(', ')} may still arrive`;
      }
      return `other branches: ${arrived.length} of ${arrived.length + missing.length} have arrived, not ${missing.join(', ')}`;
    }
    case 'MULTI_INSTANCE': {
      const { done, active, total, withIncident } = reason;
      const failed = withIncident === 0 ? '' : `, ${withIncident} with an incident`;
      return `its instances: ${done} of ${total === 0 ? done + active : total} done${failed}`;
    }
  }
}

function listenerOf({ listenerEventType: type }: { readonly listenerEventType: string }): string {
  return type === 'UNSPECIFIED' ? '' : ` (${formatListenerEvent(type)} listener)`;
}

function workersAsking(type: string, jobTypes: readonly JobType[], process: ProcessOfJob): string {
  const status = jobTypes.find((each) => each.type === type);
  if (isStreamed(status, process)) return 'a job stream is open';
  const unserved = unservedIn(status, process);
  if (unserved !== undefined) return `no worker can activate them. ${formatUnserved(unserved)}`;
  const workers = status?.workers ?? [];
  return workers.length === 0
    ? ['no worker is polling for them', connectorAdvice(type) ?? []].flat().join('. ')
    : `polled by ${workers.map(({ name }) => `"${name}"`).join(', ')}`;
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

/** An event that belongs to another element than the one that waits, such as a boundary event. */
function of(target: string, waiting: string): string {
  return target === waiting || target === '' ? '' : ` of ${target}`;
}
