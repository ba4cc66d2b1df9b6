/** Numbers that stand for states in the tables. Stored: append only. */
import type { ActorKind } from '@grevy/api';

export const ACTIVE = 0;
export const COMPLETED = 1;
export const TERMINATED = 2;
/** Of process and element instances. */
export const LIFE_STATES = ['ACTIVE', 'COMPLETED', 'TERMINATED'] as const;

/** In the counters, running instances with an incident are apart. */
export const WITH_INCIDENT = 3;

export const INCIDENT_STATES = ['ACTIVE', 'RESOLVED'] as const;

export const JOB_STATES = [
  'CREATED',
  'COMPLETED',
  'CANCELED',
  'ERROR_THROWN',
  'FAILED',
  'RETRIES_UPDATED',
  'TIMED_OUT',
  'MIGRATED',
] as const;
export type JobState = (typeof JOB_STATES)[number];

/** What a job waits for, besides its last event. */
export const JobPhase = { WAITING: 0, ACTIVATED: 1, BACKING_OFF: 2, BLOCKED: 3, ENDED: 4 } as const;

export const USER_TASK_STATES = [
  'CREATING',
  'CREATED',
  'ASSIGNING',
  'UPDATING',
  'COMPLETING',
  'COMPLETED',
  'CANCELING',
  'CANCELED',
] as const;
export type UserTaskState = (typeof USER_TASK_STATES)[number];

export function hasEnded(state: UserTaskState | undefined): boolean {
  return state === 'COMPLETED' || state === 'CANCELED';
}

export const SUBSCRIPTION_STATES = ['CREATED', 'CORRELATED', 'DELETED', 'MIGRATED'] as const;

export const COMMAND_RESULTS = ['PENDING', 'DONE', 'REJECTED'] as const;

export const DECISION_STATES = ['EVALUATED', 'FAILED'] as const;

/** Who changes something: the process itself, or what came from outside. Index 0 is the process. */
export const ACTOR_KINDS = [
  'PROCESS',
  'USER',
  'CLIENT',
  'WORKER',
  'MESSAGE',
  'SIGNAL',
] as const satisfies readonly ActorKind[];
export type { ActorKind };

/** What `hourlyCounts` counts. A measure from 0 up counts the completed instances with that bucket of durations. */
export const Measure = { STARTED: -1, HAD_INCIDENT: -2, CANCELED: -3, COMPLETED_WITHOUT_START: -4 } as const;

/** Kinds of `usageCounts`. */
export const Usage = { PROCESS_INSTANCES: 0, DECISION_INSTANCES: 1 } as const;

export const AuditResult = { FAIL: 0, SUCCESS: 1 } as const;
