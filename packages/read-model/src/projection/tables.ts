/** All tables that the records of one partition change. */
import type { Key } from '@grevy/protocol';
import { NotedChanges } from '../change-feed/changed-keys.js';
import { AUDIT_LOG_TABLE } from '../entities/audit-logs/row.js';
import { DeadlockProjection } from '../entities/deadlocks/projection.js';
import { ELEMENT_INSTANCES_TABLE } from '../entities/element-instances/row.js';
import {
  CONDITIONAL_SUBSCRIPTIONS_TABLE,
  SIGNAL_SUBSCRIPTIONS_TABLE,
  TIMERS_TABLE,
} from '../entities/event-subscriptions/row.js';
import { IncidentNotifications } from '../entities/incidents/new-incidents.js';
import { INCIDENTS_TABLE } from '../entities/incidents/row.js';
import { JobActivations } from '../entities/jobs/job-activations.js';
import { JOBS_TABLE } from '../entities/jobs/row.js';
import { MESSAGE_SUBSCRIPTIONS_TABLE } from '../entities/message-subscriptions/row.js';
import { MESSAGES_TABLE } from '../entities/messages/row.js';
import type { ElementRow } from '../entities/process-definitions/row.js';
import { FinishedCounts } from '../entities/process-instances/finished-counts.js';
import { PROCESS_INSTANCES_TABLE } from '../entities/process-instances/row.js';
import { StartOrder } from '../entities/process-instances/start-order.js';
import { JoinModels } from '../entities/sequence-flows/join-models.js';
import { TakenFlows } from '../entities/sequence-flows/taken-flows.js';
import { USER_TASKS_TABLE } from '../entities/user-tasks/row.js';
import { CurrentRowBlock } from '../entities/variables/current-row-block.js';
import { type VariableRow, VARIABLES_TABLE } from '../entities/variables/row.js';
import { FormerValues } from '../entities/variables/former-values.js';
import { StoredLists } from '../entities/variables/stored-lists.js';
import { MAX_CACHED_DEFINITIONS, MAX_CACHED_ROWS, MAX_CACHED_VALUE_LENGTH } from '../limits.js';
import { CounterTable } from '../storage/counter-table.js';
import { Dictionary } from '../storage/dictionary.js';
import { RowTable, type StoredRow, type TableDescription } from '../storage/row-table.js';
import type { Database, SqlValue } from '../storage/sqlite.js';
import { VariableDocuments } from '../storage/variables/variable-documents.js';
import { Changes } from './changes.js';
import { PendingStatements } from './pending-statements.js';

/** A table or counter that buffers its changes in memory. */
interface Buffered {
  write(): void;
  written(cachedRows: number): void;
}

/** The means to add tables. They are in a base class, so that they exist before the fields of `Tables` use them. */
class TableList {
  /** The buffered tables, in the order in which they are added and written to the database. */
  protected readonly buffered: Buffered[] = [];

  constructor(
    readonly database: Database,
    protected readonly partitionId: number,
    protected readonly block = new CurrentRowBlock(database),
  ) {}

  protected add<Table extends Buffered>(table: Table): Table {
    this.buffered.push(table);
    return table;
  }

  protected rows<Row extends StoredRow<Row> & { readonly key: number }>(
    description: TableDescription<Row>,
  ): RowTable<Row> {
    return this.add(new RowTable(this.database, description, this.partitionId));
  }

  protected counters<Id extends readonly SqlValue[]>(
    name: string,
    columns: { readonly [Index in keyof Id]: string },
  ): CounterTable<Id> {
    return this.add(new CounterTable<Id>(this.database, name, columns));
  }
}

export class Tables extends TableList {
  readonly processInstances = this.rows(PROCESS_INSTANCES_TABLE);
  readonly elementInstances = this.rows(ELEMENT_INSTANCES_TABLE);
  readonly variables = this.rows({
    ...VARIABLES_TABLE,
    // A variable leaves the cache if its value is long or its process instance has ended. Ended instances leave the cache first,
    // so `isCached` is enough to tell whether the instance has ended.
    isFinished: ({ instance, value }: VariableRow): boolean =>
      value.length > MAX_CACHED_VALUE_LENGTH || !this.processInstances.isCached(instance),
  });
  readonly documents = this.add(new VariableDocuments(this.database, this.partitionId));
  readonly formerValues = this.add(new FormerValues(this.database));
  readonly incidents = this.rows(INCIDENTS_TABLE);
  readonly jobs = this.rows(JOBS_TABLE);
  readonly userTasks = this.rows(USER_TASKS_TABLE);
  readonly timers = this.rows(TIMERS_TABLE);
  readonly signalSubscriptions = this.rows(SIGNAL_SUBSCRIPTIONS_TABLE);
  readonly conditionalSubscriptions = this.rows(CONDITIONAL_SUBSCRIPTIONS_TABLE);
  readonly messageSubscriptions = this.rows(MESSAGE_SUBSCRIPTIONS_TABLE);
  readonly messages = this.rows(MESSAGES_TABLE);
  readonly auditLog = this.rows(AUDIT_LOG_TABLE);
  readonly takenFlows = this.add(new TakenFlows(this.database, this.partitionId));
  readonly jobActivations = this.add(new JobActivations(this.database));
  /** Counts process instances by definition and state. Running instances with an incident have the state `WITH_INCIDENT`. */
  readonly instanceCounts = this.counters<[number, number]>('instanceCounts', ['definition', 'state']);
  /** Counts element instances by element and state. Multi-instance bodies are not counted. */
  readonly elementCounts = this.counters<[number, number]>('elementCounts', ['element', 'state']);
  readonly durationCounts = this.counters<[number, number]>('durationCounts', ['element', 'bucket']);
  readonly hourlyCounts = this.counters<[number, number, number]>('hourlyCounts', [
    'definition',
    'hour',
    'measure',
  ]);
  readonly incidentCounts = this.counters<[number, number]>('incidentCounts', ['definition', 'hour']);
  readonly usageCounts = this.counters<[string, number, number]>('usageCounts', ['tenantId', 'hour', 'kind']);
  readonly finishedCounts = this.add(new FinishedCounts(this.database));
  readonly processes = new Dictionary<[string, string]>(
    this.database,
    'processes',
    ['processId', 'tenantId'],
    MAX_CACHED_DEFINITIONS,
  );
  readonly elements = new Dictionary<[number, string]>(
    this.database,
    'elements',
    ['definition', 'elementId'],
    MAX_CACHED_ROWS,
    { table: 'definitions', column: 'definition' },
  );
  readonly names = new Dictionary<[string]>(this.database, 'names', ['name'], MAX_CACHED_ROWS);
  readonly actors = new Dictionary<[number, string]>(
    this.database,
    'actors',
    ['kind', 'name'],
    MAX_CACHED_ROWS,
  );
  readonly joins = new JoinModels(this.database);
  readonly changes = new Changes();
  readonly deadlocks: DeadlockProjection = this.add(new DeadlockProjection(this));
  readonly statements = this.add(new PendingStatements(this.database));
  readonly lists = new StoredLists(this.statements);
  readonly noted = new NotedChanges();
  readonly incidentNotifications = new IncidentNotifications();
  readonly startOrder = new StartOrder(this.database, this.partitionId);
  /** The approximate number of rows that have been written to the database so far. */
  writtenRows = 0;
  /** By table, the key at which the cleanup continues to check for expired rows. */
  readonly nextCheckedKeys = new Map<string, readonly SqlValue[]>();
  readonly #elementId = this.database.prepare<Pick<ElementRow, 'elementId'>>(
    'SELECT elementId FROM elements WHERE id = ?',
  );

  /** The approximate number of rows that wait to be written. */
  get unwritten(): number {
    return (
      this.processInstances.unwritten +
      this.elementInstances.unwritten +
      this.variables.unwritten +
      this.documents.unwritten +
      this.formerValues.unwritten +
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
    for (const table of this.buffered) table.write();
    this.startOrder.add(this.processInstances.unwrittenRows());
  }

  /**
   * Must be called after the transaction has been committed.
   * @param cachedRows how many rows of each table stay in memory
   */
  written(cachedRows: number): void {
    this.writtenRows += this.unwritten;
    for (const table of this.buffered) table.written(cachedRows);
    this.lists.written();
  }
}

/** Converts an optional key to its column value, which is null for a missing key. */
export function keyOrNull(key: Key): number | null {
  return key > 0 ? key : null;
}
