/**
 * Defines the kinds of wait states in Camunda's REST API. Each kind has a database table and a function that reads its details
 * (spec 36 §8).
 */
import { JOB_KINDS, JOB_LISTENER_EVENT_TYPES } from '@grevy/protocol';
import type {
  ConditionalSubscriptionRow,
  SignalSubscriptionRow,
  TimerRow,
} from '../../entities/event-subscriptions/row.js';
import { IS_OPEN_JOB, JobPhase, type JobRow } from '../../entities/jobs/row.js';
import { USER_TASK_STATES, type UserTaskRow } from '../../entities/user-tasks/row.js';
import type { Row } from '../../query.js';
import type { Database } from '../../storage/sqlite.js';
import { dateOf, keyTextOf } from '../result-rows.js';

export interface WaitKind {
  readonly waitStateType: string;
  /** The table of this kind. It must have the columns `key` and `elementInstance`. */
  readonly table: string;
  readonly hasInstanceColumn: boolean;
  /** The SQL condition under which a row of the table, with the alias `s`, is something that its element still waits for. */
  readonly isAwaited: string;
  detailsOf(database: Database, key: number): Row;
}

interface WaitKindDescription<Columns> extends Omit<WaitKind, 'detailsOf'> {
  /** SQL that selects `Columns` from the row `s`. */
  readonly columns: string;
  details(row: Columns, key: number): Row;
}

function waitKind<Columns>({ columns, details, ...kind }: WaitKindDescription<Columns>): WaitKind {
  return {
    ...kind,
    detailsOf(database, key) {
      const row = database.prepare<Columns>(`SELECT ${columns} FROM ${kind.table} s WHERE key = ?`).get(key);
      return { waitStateType: kind.waitStateType, ...(row && details(row, key)) };
    },
  };
}

/**
 * A job counts as a wait state unless it has an incident. The job of a job-based user task counts only during its retry backoff,
 * because the user task itself is the wait state otherwise.
 */
const JOB = waitKind<Pick<JobRow, 'kind' | 'listenerEventType' | 'retries'> & { jobType: string }>({
  waitStateType: 'JOB',
  table: 'jobs',
  hasInstanceColumn: true,
  isAwaited: `s.${IS_OPEN_JOB} AND s.phase <> ${JobPhase.BLOCKED}
    AND (s.phase = ${JobPhase.BACKING_OFF} OR NOT EXISTS (SELECT 1 FROM userTasks t WHERE t.key = s.key))`,
  columns: '(SELECT name FROM names WHERE id = s.type) AS jobType, kind, listenerEventType, retries',
  details: ({ jobType, kind, listenerEventType, retries }, key) => ({
    jobKey: keyTextOf(key),
    jobType,
    jobKind: JOB_KINDS[kind] ?? 'BPMN_ELEMENT',
    listenerEventType: JOB_LISTENER_EVENT_TYPES[listenerEventType] ?? 'UNSPECIFIED',
    retries,
  }),
});

const USER_TASK = waitKind<Pick<UserTaskRow, 'dueMs'>>({
  waitStateType: 'USER_TASK',
  table: 'userTasks',
  hasInstanceColumn: true,
  isAwaited: `s.endedMs IS NULL AND s.state = ${USER_TASK_STATES.indexOf('CREATED')}
    AND NOT EXISTS (SELECT 1 FROM jobs j WHERE j.key = s.key AND j.phase >= ${JobPhase.BACKING_OFF})`,
  columns: 'dueMs',
  details: ({ dueMs }, key) => ({ taskKey: keyTextOf(key), dueDate: dateOf(dueMs) }),
});

const TIMER = waitKind<Pick<TimerRow, 'dueMs' | 'repetitions'>>({
  waitStateType: 'TIMER',
  table: 'timers',
  hasInstanceColumn: true,
  isAwaited: 's.instance IS NOT NULL',
  columns: 'dueMs, repetitions',
  details: ({ dueMs, repetitions }) => ({ dueDate: dueMs, repetitions }),
});

const MESSAGE = waitKind<Record<'messageName' | 'correlationKey', string>>({
  waitStateType: 'MESSAGE',
  table: 'messageSubscriptions',
  hasInstanceColumn: true,
  isAwaited: 's.isOpen = 1',
  columns: 'messageName, correlationKey',
  details: ({ messageName, correlationKey }) => ({ messageName, correlationKey }),
});

const SIGNAL = waitKind<Pick<SignalSubscriptionRow, 'signalName'>>({
  waitStateType: 'SIGNAL',
  table: 'signalSubscriptions',
  hasInstanceColumn: false,
  isAwaited: 's.elementInstance IS NOT NULL',
  columns: 'signalName',
  details: ({ signalName }) => ({ signalName }),
});

const CONDITION = waitKind<Pick<ConditionalSubscriptionRow, 'condition' | 'variableEvents'>>({
  waitStateType: 'CONDITION',
  table: 'conditionalSubscriptions',
  hasInstanceColumn: false,
  isAwaited: 's.elementInstance IS NOT NULL',
  columns: 'condition, variableEvents',
  details: ({ condition, variableEvents }) => ({
    expression: condition,
    events: (variableEvents || 'create,update').split(','),
  }),
});

/** The kinds of wait states, in the order in which those of one element instance are listed. */
export const WAIT_KINDS: readonly WaitKind[] = [JOB, USER_TASK, TIMER, MESSAGE, SIGNAL, CONDITION];
