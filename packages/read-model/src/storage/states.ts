/**
 * The numbers that stand for states in the tables of several entities. The numbers are stored, so lists may only be appended to.
 */
import type { ActorKind } from '@grevy/api';

export const ACTIVE = 0;
export const COMPLETED = 1;
export const TERMINATED = 2;
/** The states of process instances and element instances. */
export const LIFE_STATES = ['ACTIVE', 'COMPLETED', 'TERMINATED'] as const;

/** The extra state number under which statistics count running instances that have an incident. */
export const WITH_INCIDENT = 3;

/** The kinds of actors that change something. Index 0 is the process itself, and the others act from outside. */
export const ACTOR_KINDS = [
  'PROCESS',
  'USER',
  'CLIENT',
  'WORKER',
  'MESSAGE',
  'SIGNAL',
] as const satisfies readonly ActorKind[];
export type { ActorKind };

/**
 * The values of the column `measure` in the table `hourlyCounts`, which say what a row counts. A value of 0 or more is a
 * histogram bucket, whose row counts the completed instances with that duration.
 */
export const Measure = { STARTED: -1, HAD_INCIDENT: -2, CANCELED: -3, COMPLETED_WITHOUT_START: -4 } as const;

/**
 * The column that marks a process instance or element instance whose outcome is unknown. It is set only when missing history is
 * restored, so the rows that the projection holds in memory do not have it.
 */
export interface UnknownOutcome {
  /** Whether the outcome is unknown (1) or not (0). It is unknown if the instance ended during a gap in the history. */
  readonly isOutcomeUnknown: number;
}

/**
 * Returns the state under which statistics count a process instance or an element instance. An active instance with an incident
 * counts as `WITH_INCIDENT`.
 */
export function countedState({
  state,
  incidents,
}: {
  readonly state: number;
  readonly incidents: number;
}): number {
  return state === ACTIVE && incidents > 0 ? WITH_INCIDENT : state;
}

/** The SQL equivalent of `countedState`. */
export const COUNTED_STATE = `iif(state = ${ACTIVE} AND incidents > 0, ${WITH_INCIDENT}, state)`;
