/** Why a place of an instance waits, in one line for people. */
import { incidentInPlainWords } from '@grevy/protocol/plain-words';
import { formatDate } from '../terminal/format-date.js';

export interface WaitState {
  readonly elementInstanceKey: string | null;
  readonly elementId: string;
  readonly elementType: string;
  readonly reason: WaitingReason;
}

/** As `/v2/grevy/process-instances/KEY/waiting-reasons` answers it. */
export type WaitingReason =
  | { readonly kind: 'BANNED'; readonly message: string }
  | {
      readonly kind: 'INCIDENT';
      readonly incidentKey: string;
      readonly errorType: string;
      readonly errorMessage: string;
    }
  | { readonly kind: 'JOB'; readonly jobType: string }
  | {
      readonly kind: 'JOB_ACTIVATED';
      readonly jobType: string;
      readonly worker: string;
      readonly deadline: string;
    }
  | {
      readonly kind: 'JOB_BACKOFF';
      readonly jobType: string;
      readonly retries: number;
      readonly errorMessage: string;
      readonly retryDate: string;
    }
  | {
      readonly kind: 'USER_TASK';
      readonly jobKey: string;
      readonly assignee: string | null;
      readonly candidateGroups: readonly string[];
      readonly candidateUsers: readonly string[];
    }
  | { readonly kind: 'TIMER'; readonly targetElementId: string; readonly dueDate: string }
  | {
      readonly kind: 'MESSAGE';
      readonly targetElementId: string;
      readonly messageName: string;
      readonly correlationKey: string;
    }
  | { readonly kind: 'SIGNAL'; readonly targetElementId: string; readonly signalName: string }
  | { readonly kind: 'CALLED_PROCESS'; readonly calledProcessInstanceKey: string }
  | {
      readonly kind: 'JOIN';
      readonly arrivedFlowIds: readonly string[];
      readonly missingFlowIds: readonly string[];
    }
  | {
      readonly kind: 'MULTI_INSTANCE';
      readonly done: number;
      readonly active: number;
      readonly withIncident: number;
      readonly total: number;
    };

/** Open jobs of a type, and the workers that have asked for them lately. */
export interface JobType {
  readonly type: string;
  readonly workers: readonly { readonly name: string }[];
}

export function formatReason({ elementId, reason }: WaitState, jobTypes: readonly JobType[]): string {
  switch (reason.kind) {
    case 'BANNED':
      return `nothing any more: an error of the engine has stopped the instance: ${reason.message}`;
    case 'INCIDENT':
      return `incident ${reason.incidentKey}: ${reason.errorType}: ${incidentInPlainWords(reason.errorType, reason.errorMessage)}`;
    case 'JOB':
      return `a worker for jobs of type "${reason.jobType}"; ${workersAsking(reason.jobType, jobTypes)}`;
    case 'JOB_ACTIVATED':
      return `worker "${reason.worker}", which has the job of type "${reason.jobType}" until ${formatDate(reason.deadline)}`;
    case 'JOB_BACKOFF':
      return `the next try at ${formatDate(reason.retryDate)}, ${reason.retries} left; failed with: ${reason.errorMessage}`;
    case 'USER_TASK':
      return `${people(reason)} to complete the user task ${reason.jobKey}`;
    case 'TIMER':
      return `the timer${of(reason.targetElementId, elementId)}, due ${formatDate(reason.dueDate)}`;
    case 'MESSAGE':
      return `the message "${reason.messageName}" with the correlation key "${reason.correlationKey}"${of(reason.targetElementId, elementId)}`;
    case 'SIGNAL':
      return `the signal "${reason.signalName}"${of(reason.targetElementId, elementId)}`;
    case 'CALLED_PROCESS':
      return `the called process instance ${reason.calledProcessInstanceKey}`;
    case 'JOIN': {
      const { arrivedFlowIds: arrived, missingFlowIds: missing } = reason;
      return `other branches: ${arrived.length} of ${arrived.length + missing.length} have arrived, not ${missing.join(', ')}`;
    }
    case 'MULTI_INSTANCE': {
      const { done, active, total, withIncident } = reason;
      const failed = withIncident === 0 ? '' : `, ${withIncident} with an incident`;
      return `its instances: ${done} of ${total === 0 ? done + active : total} done${failed}`;
    }
  }
}

function workersAsking(type: string, jobTypes: readonly JobType[]): string {
  const workers = jobTypes.find((each) => each.type === type)?.workers ?? [];
  return workers.length === 0
    ? 'none asks for them'
    : `asked for by ${workers.map(({ name }) => `"${name}"`).join(', ')}`;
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
