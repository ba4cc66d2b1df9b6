/** The rows of process instances and their counters. `storage/schema.ts` explains the columns that many tables have. */
import type { TableDescription } from '../../storage/row-table.js';
import type { UnknownOutcome } from '../../storage/states.js';

export interface ProcessInstanceTables {
  readonly bannedInstances: BannedInstanceRow;
  readonly businessIdAssignments: BusinessIdAssignmentRow;
  readonly instanceStarters: InstanceStarterRow;
  readonly instanceTerminations: InstanceTerminationRow;
  readonly suspendedInstances: SuspendedInstanceRow;
  readonly endedSuspensions: EndedSuspensionRow;
  readonly processInstances: ProcessInstanceRow & UnknownOutcome;
  readonly instanceCounts: InstanceCountRow;
  readonly hourlyCounts: HourlyCountRow;
  readonly finishedCounts: FinishedCountRow;
}

export interface ProcessInstanceRow {
  readonly key: number;
  definition: number;
  process: number;
  parent: number | null;
  parentElement: number | null;
  root: number | null;
  startedMs: number;
  since: number;
  state: number;
  endedMs: number | null;
  until: number | null;
  /** The number of active incidents in the process instance and in the instances that it has called. */
  incidents: number;
  /** 1 if `incidents` has ever been above 0. */
  hadIncident: number;
  /** The tokens that wait at joins, as `sequence-flows/waiting-tokens.ts` describes them. */
  tokens: string | null;
  /** The tags as a JSON list, or null if there are none. */
  readonly tags: string | null;
  businessId: string | null;
}

export const PROCESS_INSTANCES_TABLE: TableDescription<ProcessInstanceRow> = {
  name: 'processInstances',
  fixed: [
    'definition',
    'process',
    'parent',
    'parentElement',
    'root',
    'startedMs',
    'since',
    'tags',
    'businessId',
  ],
  changing: ['state', 'endedMs', 'until', 'incidents', 'hadIncident', 'tokens'],
  isFinished: ({ endedMs }) => endedMs !== null,
};

export interface BannedInstanceRow {
  readonly key: number;
  readonly position: number;
  readonly message: string;
}

/**
 * Records that a process instance was assigned its business ID while it was running. Instances that started with their ID have no
 * such row.
 */
export interface BusinessIdAssignmentRow {
  readonly instance: number;
  /** The key of the log record that assigned the business ID. */
  readonly assignment: number;
  /**
   * The log position at which the business id was assigned. This field and `assignedMs` are 0 if that happened before the
   * retained history begins.
   */
  readonly since: number;
  readonly assignedMs: number;
}

/** Records which user has started a process instance. The row exists only for root instances that a person has started. */
export interface InstanceStarterRow {
  readonly instance: number;
  readonly username: string;
  /** The process instance's start time, duplicated from its row in `processInstances`. */
  readonly startedMs: number;
}

/**
 * Records when the termination of an instance began. The instance's own row does not show that, because listeners can delay its
 * end.
 */
export interface InstanceTerminationRow {
  readonly instance: number;
  readonly commandPosition: number;
}

/** The row exists while the instance is suspended. */
export interface SuspendedInstanceRow {
  readonly instance: number;
  readonly suspendedMs: number;
  /** A username or a client id; null without authentication. */
  readonly suspendedBy: string | null;
}

export interface EndedSuspensionRow {
  readonly instance: number;
  readonly suspendedMs: number;
  readonly resumedMs: number;
}

export interface InstanceCountRow {
  readonly definition: number;
  /** An index in `LIFE_STATES`, or `WITH_INCIDENT`. */
  readonly state: number;
  readonly n: number;
}

export interface HourlyCountRow {
  readonly definition: number;
  readonly hour: number;
  /**
   * The number of the statistic that this row counts. It identifies either a `Measure` or one bucket of the duration histogram.
   */
  readonly measure: number;
  readonly n: number;
}

export interface FinishedCountRow {
  readonly process: number;
  /** The last hour that `counts` covers. */
  readonly hour: number;
  /** A JSON list with one number for each hour, the oldest first. */
  readonly counts: string;
}
