/** Numbers that stand for states in the tables. Stored: append only. */
import type { ActorKind } from '@grevy/api';

export const ACTIVE = 0;
export const COMPLETED = 1;
export const TERMINATED = 2;
/** Of process and element instances. */
export const LIFE_STATES = ['ACTIVE', 'COMPLETED', 'TERMINATED'] as const;

/** In the counters, running instances with an incident are apart. */
export const WITH_INCIDENT = 3;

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

/** Restoring sets this column of process and element instances with a statement of its own, so rows in memory do not have it. */
export interface UnknownOutcome {
  /** 1 if the instance ended in a gap of the history. */
  readonly isOutcomeUnknown: number;
}

/** The state that the counters know. */
export function countedState({
  state,
  incidents,
}: {
  readonly state: number;
  readonly incidents: number;
}): number {
  return state === ACTIVE && incidents > 0 ? WITH_INCIDENT : state;
}

/** `countedState` in SQL. */
export const COUNTED_STATE = `iif(state = ${ACTIVE} AND incidents > 0, ${WITH_INCIDENT}, state)`;
