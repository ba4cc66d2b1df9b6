/**
 * Turns the records of one partition into rows, and writes them with its position in one transaction.
 *
 * Invariants:
 *  1. What is stored is what the records up to the stored position say: after a crash it goes on there, and a record that
 *     comes again changes nothing.
 *  2. Each counter equals what counting the rows would give.
 */
import { consumerFilter, type AnyRecord, type RecordFor } from '@grevy/protocol';
import { AuditLog } from '../entities/audit-logs/projection.js';
import { MAX_CACHED_ROWS } from '../limits.js';
import type { Change, Progress } from '../progress.js';
import { addGap, readGaps } from '../storage/history-gaps.js';
import type { Database } from '../storage/sqlite.js';
import { inTransaction, inTransactionOfSmallStatements } from '../storage/transaction.js';
import { Authors } from '../entities/variables/authors.js';
import {
  addItems,
  applyBatchOperationCreation,
  applyBatchOperationExecution,
  applyBatchOperationLifecycle,
} from '../entities/batch-operations/projection.js';
import { applyClusterVariable } from '../entities/cluster-variables/projection.js';
import { CommandLog } from '../entities/commands/projection.js';
import { applyDecisionEvaluation } from '../entities/decision-instances/projection.js';
import {
  applyDecision,
  applyDecisionRequirements,
  applyForm,
  applyProcess,
  applyResource,
} from '../entities/process-definitions/projection.js';
import { applyGlobalListener, replaceGlobalListeners } from '../entities/global-task-listeners/projection.js';
import { applyHistoryDeletion, needsWriteBefore } from './history-deletion.js';
import { applyIncident } from '../entities/incidents/projection.js';
import { applyJob, applyJobBatch } from '../entities/jobs/projection.js';
import { applyMessageAttempt, applyMessageReceiver } from '../entities/messages/projection.js';
import { applyProcessInstance } from '../entities/process-instances/projection.js';
import { latestPurgeId, removePurgedRows, type Purge } from './purge.js';
import {
  applyConditionalSubscription,
  applyMessageStartEventSubscription,
  applyProcessMessageSubscription,
  applySignalSubscription,
  applyTimer,
} from '../entities/message-subscriptions/projection.js';
import { Tables } from './tables.js';
import { applyUserTask } from '../entities/user-tasks/projection.js';
import { applyVariable } from '../entities/variables/projection.js';

const isProjected = consumerFilter('read model');

/** Everything that keeps rows in memory. A purge replaces it. */
interface Writers {
  readonly tables: Tables;
  readonly commandLog: CommandLog;
  readonly auditLog: AuditLog;
  readonly authors: Authors;
}

export class Projection {
  #writers: Writers;
  #purgeId: number;
  /** Another partition has purged the file, and this one has not come to that purge yet. */
  #isBehindPurge: boolean;
  #position: number;
  #recordTimeMs: number;
  #writtenPosition: number;
  #completeSinceMs: number | null;
  /** Records are missing, and what they have changed is not yet restored. */
  #isRestoring: boolean;

  constructor(
    private readonly database: Database,
    readonly partitionId: number,
  ) {
    const row = database.prepare('SELECT * FROM partitions WHERE id = ?').get(partitionId);
    this.#position = Number(row?.['position'] ?? 0);
    this.#writtenPosition = this.#position;
    this.#recordTimeMs = Number(row?.['recordTimeMs'] ?? 0);
    const completeSinceMs = row?.['completeSinceMs'] ?? null;
    this.#completeSinceMs = completeSinceMs === null ? null : Number(completeSinceMs);
    this.#isRestoring = row?.['isRestoring'] === 1;
    this.#purgeId = Number(row?.['purgeId'] ?? 0);
    this.#isBehindPurge = latestPurgeId(database) > this.#purgeId;
    this.#writers = this.#newWriters();
  }

  /** Position of the last record that was applied. */
  get position(): number {
    return this.#position;
  }

  /** Position of the last record that was written; 0 if none was. */
  get writtenPosition(): number {
    return this.#writtenPosition;
  }

  /** Epoch milliseconds of the newest record. */
  get recordTimeMs(): number {
    return this.#recordTimeMs;
  }

  /** Rows that wait for `write`, roughly. */
  get unwritten(): number {
    return this.tables.unwritten;
  }

  /** Of what was written. */
  get progress(): Progress {
    return {
      partitionId: this.partitionId,
      position: this.#writtenPosition,
      recordTimeMs: this.#recordTimeMs,
      completeSinceMs: this.#completeSinceMs ?? undefined,
      gaps: this.#completeSinceMs === null ? [] : readGaps(this.database, this.partitionId),
    };
  }

  get tables(): Tables {
    return this.#writers.tables;
  }

  /** Whether records up to one that the log still has are missing, or were when it was last interrupted. */
  lacks(firstPosition: number): boolean {
    return this.#isRestoring || firstPosition > this.#position + 1;
  }

  /**
   * From now on records follow a gap: history is complete since then only, and what runs must be restored.
   * @param next the oldest record that the log still has
   * @param purgePosition of the command of the last purge; nothing is missing from before it
   */
  beginRestoring(next: Pick<AnyRecord, 'position' | 'timestamp'>, purgePosition = 0): void {
    const fromPosition = Math.max(this.#position, purgePosition);
    if (next.position > fromPosition + 1) {
      const from = { fromPosition, fromMs: fromPosition === this.#position ? this.#recordTimeMs : 0 };
      const until = { untilPosition: next.position - 1, untilMs: next.timestamp };
      addGap(this.database, this.partitionId, { ...from, ...until, isAccepted: false });
      this.#completeSinceMs = next.timestamp;
    }
    this.#isRestoring = true;
  }

  /** What runs after this record has been restored. */
  endRestoring(position: number): void {
    this.#isRestoring = false;
    this.#position = Math.max(position, this.#position);
  }

  /** Takes the next record; one that it has had already is ignored. */
  apply(record: AnyRecord): void {
    if (record.position <= this.#position) return;
    if (record.valueType === 'PURGE' && record.intent === 'PURGED') {
      this.purge({ changeId: record.value.changeId, key: record.key });
    } else if (!this.#isBehindPurge) {
      this.#project(record);
    }
    this.#position = record.position;
    this.#recordTimeMs = record.timestamp;
  }

  /**
   * Writes everything that was applied.
   * @param cachedRows how many of each table stay in memory
   * @returns what it has touched
   * @throws {Error} of SQLite; nothing is lost, and it may be called again
   */
  write(cachedRows = MAX_CACHED_ROWS): Change {
    this.#store(cachedRows);
    return this.tables.changes.take();
  }

  /**
   * Removes all rows at once, unless the partition has come to this purge already.
   * @throws {Error} of SQLite; nothing has changed, and it may be called again
   */
  purge(purge: Purge): void {
    if (purge.changeId <= this.#purgeId) return;
    // The purge removes what a gap has lost, too.
    this.#completeSinceMs = null;
    inTransaction(this.database, () => {
      removePurgedRows(this.database, purge);
      this.#storeProgress(purge.changeId, 0);
    });
    this.#purgeId = purge.changeId;
    this.#writtenPosition = this.#position;
    this.#isBehindPurge = latestPurgeId(this.database) > this.#purgeId;
    this.#writers = this.#newWriters();
    this.tables.changes.touchAll();
  }

  #project(record: AnyRecord): void {
    const isDeletion = record.valueType === 'HISTORY_DELETION';
    if (isDeletion && needsWriteBefore(this.tables, record.value, this.#writtenPosition))
      this.#store(MAX_CACHED_ROWS);
    const { tables, commandLog, auditLog, authors } = this.#writers;
    commandLog.apply(record);
    auditLog.apply(record);
    authors.apply(record);
    applyMessageAttempt(tables, record);
    if (record.recordType === 'EVENT' && isProjected(record)) applyEvent(tables, record, authors);
  }

  #store(cachedRows: number): void {
    const { tables } = this;
    inTransactionOfSmallStatements(this.database, () => {
      this.#isBehindPurge = latestPurgeId(this.database) > this.#purgeId;
      if (!this.#isBehindPurge) tables.write();
      this.#storeProgress(this.#purgeId, tables.startOrder.backMs);
    });
    tables.written(cachedRows);
    this.#writtenPosition = this.#position;
  }

  #storeProgress(purgeId: number, startsBackMs: number): void {
    this.tables.statements
      .prepared(
        `INSERT INTO partitions (id, position, recordTimeMs, completeSinceMs, isRestoring, startsBackMs, purgeId)
         VALUES (?, ?, ?, ?, ?, ?, ?)
         ON CONFLICT (id) DO UPDATE SET position = excluded.position, recordTimeMs = excluded.recordTimeMs,
           completeSinceMs = excluded.completeSinceMs, isRestoring = excluded.isRestoring,
           startsBackMs = excluded.startsBackMs, purgeId = excluded.purgeId`,
      )
      .run(
        this.partitionId,
        this.#position,
        this.#recordTimeMs,
        this.#completeSinceMs,
        this.#isRestoring ? 1 : 0,
        startsBackMs,
        purgeId,
      );
  }

  #newWriters(): Writers {
    const tables = new Tables(this.database, this.partitionId);
    return {
      tables,
      commandLog: new CommandLog(tables, this.partitionId),
      auditLog: new AuditLog(tables, this.partitionId),
      authors: new Authors(tables, this.#position),
    };
  }
}

/** Has a case for each value type that names the read model among its `consumers`. */
function applyEvent(tables: Tables, event: RecordFor<'read model'>, authors: Authors): void {
  switch (event.valueType) {
    case 'PROCESS_INSTANCE':
      return applyProcessInstance(tables, event);
    case 'VARIABLE':
      return applyVariable(tables, event, authors.of(event));
    case 'CLUSTER_VARIABLE':
      return applyClusterVariable(tables, event);
    case 'JOB':
      return applyJob(tables, event);
    case 'JOB_BATCH':
      return applyJobBatch(tables, event);
    case 'USER_TASK':
      return applyUserTask(tables, event);
    case 'GLOBAL_LISTENER':
      return applyGlobalListener(tables, event);
    case 'GLOBAL_LISTENER_BATCH':
      return replaceGlobalListeners(tables, event.partitionId, ['CONFIGURATION'], event.value.listeners);
    case 'INCIDENT':
      return applyIncident(tables, event);
    case 'TIMER':
      return applyTimer(tables, event);
    case 'PROCESS_MESSAGE_SUBSCRIPTION':
      return applyProcessMessageSubscription(tables, event);
    case 'MESSAGE_SUBSCRIPTION':
      return applyMessageReceiver(tables, event);
    case 'MESSAGE_START_EVENT_SUBSCRIPTION':
      applyMessageReceiver(tables, event);
      return applyMessageStartEventSubscription(tables, event);
    case 'SIGNAL_SUBSCRIPTION':
      return applySignalSubscription(tables, event);
    case 'CONDITIONAL_SUBSCRIPTION':
      return applyConditionalSubscription(tables, event);
    case 'DECISION_EVALUATION':
      return applyDecisionEvaluation(tables, event);
    case 'PROCESS':
      return applyProcess(tables, event);
    case 'DECISION':
      return applyDecision(tables, event);
    case 'DECISION_REQUIREMENTS':
      return applyDecisionRequirements(tables, event);
    case 'FORM':
      return applyForm(tables, event);
    case 'RESOURCE':
      return applyResource(tables, event);
    case 'BATCH_OPERATION_CREATION':
      return applyBatchOperationCreation(tables, event);
    case 'BATCH_OPERATION_CHUNK':
      return addItems(tables, event, event.value.items);
    case 'BATCH_OPERATION_EXECUTION':
      return applyBatchOperationExecution(tables, event);
    case 'BATCH_OPERATION_LIFECYCLE_MANAGEMENT':
      return applyBatchOperationLifecycle(tables, event);
    case 'HISTORY_DELETION':
      return applyHistoryDeletion(tables, event);
    case 'ERROR':
      return tables.statements.add(
        'INSERT OR IGNORE INTO bannedInstances (key, position, message) SELECT ?, ?, ? WHERE ? > 0',
        event.value.processInstanceKey,
        event.position,
        event.value.exceptionMessage,
        event.value.processInstanceKey,
      );
    default:
      return event satisfies never;
  }
}
