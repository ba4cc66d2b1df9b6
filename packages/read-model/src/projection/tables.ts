/** All tables that the records of one partition change. */
import type { Key } from '@grevy/protocol';
import { NotedChanges } from '../change-feed/changed-keys.js';
import { AUDIT_LOG_TABLE, type AuditRow } from '../entities/audit-logs/row.js';
import { DeadlockProjection } from '../entities/deadlocks/projection.js';
import { ELEMENT_INSTANCES_TABLE, type ElementInstanceRow } from '../entities/element-instances/row.js';
import {
  CONDITIONAL_SUBSCRIPTIONS_TABLE,
  type ConditionalSubscriptionRow,
  SIGNAL_SUBSCRIPTIONS_TABLE,
  type SignalSubscriptionRow,
  type TimerRow,
  TIMERS_TABLE,
} from '../entities/event-subscriptions/row.js';
import { IncidentNotifications } from '../entities/incidents/new-incidents.js';
import { type IncidentRow, INCIDENTS_TABLE } from '../entities/incidents/row.js';
import { JobActivations } from '../entities/jobs/job-activations.js';
import { type JobRow, JOBS_TABLE } from '../entities/jobs/row.js';
import {
  MESSAGE_SUBSCRIPTIONS_TABLE,
  type MessageSubscriptionRow,
} from '../entities/message-subscriptions/row.js';
import { type MessageRow, MESSAGES_TABLE } from '../entities/messages/row.js';
import type { ElementRow } from '../entities/process-definitions/row.js';
import { FinishedCounts } from '../entities/process-instances/finished-counts.js';
import { PROCESS_INSTANCES_TABLE, type ProcessInstanceRow } from '../entities/process-instances/row.js';
import { StartOrder } from '../entities/process-instances/start-order.js';
import { JoinModels } from '../entities/sequence-flows/join-models.js';
import { TakenFlows } from '../entities/sequence-flows/taken-flows.js';
import { USER_TASKS_TABLE, type UserTaskRow } from '../entities/user-tasks/row.js';
import { CurrentBlock } from '../entities/variables/current-block.js';
import { type VariableRow, VARIABLES_TABLE } from '../entities/variables/row.js';
import { StoredLists } from '../entities/variables/stored-lists.js';
import { MAX_CACHED_DEFINITIONS, MAX_CACHED_ROWS, MAX_CACHED_VALUE_LENGTH } from '../limits.js';
import { CounterTable } from '../storage/counter-table.js';
import { Dictionary } from '../storage/dictionary.js';
import { RowTable } from '../storage/row-table.js';
import type { Database, SqlValue, Statement } from '../storage/sqlite.js';
import { Changes } from './changes.js';
import { PendingStatements } from './pending-statements.js';

export class Tables {
  readonly processInstances: RowTable<ProcessInstanceRow>;
  readonly elementInstances;
  readonly variables;
  readonly incidents;
  readonly jobs;
  readonly userTasks;
  readonly timers;
  readonly signalSubscriptions;
  readonly conditionalSubscriptions;
  readonly messageSubscriptions;
  readonly messages;
  readonly auditLog;
  readonly takenFlows;
  readonly jobActivations;
  /** Counts process instances by definition and state. Running instances with an incident have the state `WITH_INCIDENT`. */
  readonly instanceCounts;
  /** Counts element instances by element and state. Multi-instance bodies are not counted. */
  readonly elementCounts;
  readonly durationCounts;
  readonly hourlyCounts;
  readonly incidentCounts;
  readonly usageCounts;
  readonly finishedCounts;
  readonly processes;
  readonly elements;
  readonly names;
  readonly actors;
  readonly joins: JoinModels;
  readonly deadlocks: DeadlockProjection;
  readonly statements: PendingStatements;
  readonly lists: StoredLists;
  readonly changes = new Changes();
  readonly noted = new NotedChanges();
  readonly incidentNotifications = new IncidentNotifications();
  readonly startOrder: StartOrder;
  /** The approximate number of rows that have been written to the database so far. */
  writtenRows = 0;
  /** By table, the key at which the cleanup continues to check for expired rows. */
  readonly nextCheckedKeys = new Map<string, readonly SqlValue[]>();
  /** The tables and counters that buffer changes in memory, in the order in which they are written to the database. */
  readonly #written;

  readonly #elementId: Statement<Pick<ElementRow, 'elementId'>>;

  constructor(
    readonly database: Database,
    partitionId: number,
    private readonly block = new CurrentBlock(database),
  ) {
    this.#elementId = database.prepare('SELECT elementId FROM elements WHERE id = ?');
    this.processInstances = new RowTable<ProcessInstanceRow>(database, PROCESS_INSTANCES_TABLE, partitionId);
    this.elementInstances = new RowTable<ElementInstanceRow>(database, ELEMENT_INSTANCES_TABLE, partitionId);
    // A variable leaves the cache if its value is long or its process instance has ended. Ended instances leave the cache first,
    // so `isCached` is enough to tell whether the instance has ended.
    const isFinished = ({ instance, value }: VariableRow): boolean =>
      value.length > MAX_CACHED_VALUE_LENGTH || !this.processInstances.isCached(instance);
    this.variables = new RowTable<VariableRow>(database, { ...VARIABLES_TABLE, isFinished }, partitionId);
    this.incidents = new RowTable<IncidentRow>(database, INCIDENTS_TABLE, partitionId);
    this.jobs = new RowTable<JobRow>(database, JOBS_TABLE, partitionId);
    this.userTasks = new RowTable<UserTaskRow>(database, USER_TASKS_TABLE, partitionId);
    this.timers = new RowTable<TimerRow>(database, TIMERS_TABLE, partitionId);
    this.signalSubscriptions = new RowTable<SignalSubscriptionRow>(
      database,
      SIGNAL_SUBSCRIPTIONS_TABLE,
      partitionId,
    );
    this.conditionalSubscriptions = new RowTable<ConditionalSubscriptionRow>(
      database,
      CONDITIONAL_SUBSCRIPTIONS_TABLE,
      partitionId,
    );
    this.messageSubscriptions = new RowTable<MessageSubscriptionRow>(
      database,
      MESSAGE_SUBSCRIPTIONS_TABLE,
      partitionId,
    );
    this.messages = new RowTable<MessageRow>(database, MESSAGES_TABLE, partitionId);
    this.auditLog = new RowTable<AuditRow>(database, AUDIT_LOG_TABLE, partitionId);
    this.takenFlows = new TakenFlows(database, partitionId);
    this.jobActivations = new JobActivations(database);
    type Pair = [number, number];
    this.instanceCounts = new CounterTable<Pair>(database, 'instanceCounts', ['definition', 'state']);
    this.elementCounts = new CounterTable<Pair>(database, 'elementCounts', ['element', 'state']);
    this.durationCounts = new CounterTable<Pair>(database, 'durationCounts', ['element', 'bucket']);
    this.hourlyCounts = new CounterTable<[number, number, number]>(database, 'hourlyCounts', [
      'definition',
      'hour',
      'measure',
    ]);
    this.incidentCounts = new CounterTable<Pair>(database, 'incidentCounts', ['definition', 'hour']);
    this.usageCounts = new CounterTable<[string, number, number]>(database, 'usageCounts', [
      'tenantId',
      'hour',
      'kind',
    ]);
    this.finishedCounts = new FinishedCounts(database);
    this.processes = new Dictionary<[string, string]>(
      database,
      'processes',
      ['processId', 'tenantId'],
      MAX_CACHED_DEFINITIONS,
    );
    this.elements = new Dictionary<[number, string]>(
      database,
      'elements',
      ['definition', 'elementId'],
      MAX_CACHED_ROWS,
      { table: 'definitions', column: 'definition' },
    );
    this.names = new Dictionary<[string]>(database, 'names', ['name'], MAX_CACHED_ROWS);
    this.actors = new Dictionary<[number, string]>(database, 'actors', ['kind', 'name'], MAX_CACHED_ROWS);
    this.joins = new JoinModels(database);
    this.deadlocks = new DeadlockProjection(this);
    this.statements = new PendingStatements(database);
    this.lists = new StoredLists(this.statements);
    this.startOrder = new StartOrder(database, partitionId);
    this.#written = [
      this.processInstances,
      this.elementInstances,
      this.variables,
      this.incidents,
      this.jobs,
      this.userTasks,
      this.timers,
      this.signalSubscriptions,
      this.conditionalSubscriptions,
      this.messageSubscriptions,
      this.messages,
      this.auditLog,
      this.takenFlows,
      this.jobActivations,
      this.instanceCounts,
      this.elementCounts,
      this.durationCounts,
      this.hourlyCounts,
      this.incidentCounts,
      this.usageCounts,
      this.finishedCounts,
      this.deadlocks,
      this.statements,
    ];
  }

  /** The approximate number of rows that wait to be written. */
  get unwritten(): number {
    return (
      this.processInstances.unwritten +
      this.elementInstances.unwritten +
      this.variables.unwritten +
      this.jobs.unwritten +
      this.userTasks.unwritten +
      this.messages.unwritten +
      this.auditLog.unwritten +
      this.statements.unwritten
    );
  }

  elementIdOf(element: number): string | undefined {
    return this.#elementId.get(element)?.elementId;
  }

  /** Clears the cached row ids of processes, elements, names and the like, because a cleanup may remove those rows. */
  forgetIds(): void {
    for (const cache of [this.processes, this.elements, this.names, this.actors, this.joins]) cache.clear();
  }

  /** Writes all pending rows. It must run inside a transaction. */
  write(): void {
    this.block.assign([...this.variables.unwrittenRows()]);
    for (const table of this.#written) table.write();
    this.startOrder.add(this.processInstances.unwrittenRows());
  }

  /**
   * Must be called after the transaction has been committed.
   * @param cachedRows how many rows of each table stay in memory
   */
  written(cachedRows: number): void {
    this.writtenRows += this.unwritten;
    for (const table of this.#written) table.written(cachedRows);
    this.lists.written();
  }
}

/** Converts an optional key to its column value, which is null for a missing key. */
export function keyOrNull(key: Key): number | null {
  return key > 0 ? key : null;
}
