/**
 * Turns the records of one partition into rows, and writes the rows and the position of the last record in one transaction.
 *
 * Invariants:
 *  1. The tables reflect exactly the records up to the stored position. After a crash the projection continues there, and a record
 *     that comes again changes nothing.
 *  2. Each counter equals the number of rows that it counts.
 */
import { type AnyRecord, expandDocument, isDocumentCreated, lastPositionOf } from '@grevy/protocol';
import { FeedRecorder, type RecordedWrite } from '../change-feed/feed-recorder.js';
import { completesStoredParts } from '../entities/imports/projection.js';
import { CurrentRowBlock } from '../entities/variables/current-row-block.js';
import { MAX_CACHED_ROWS } from '../limits.js';
import type { Change, Progress } from '../progress.js';
import type { Purge } from '../restoring/running-state.js';
import { addGap, readGaps } from '../storage/history-gaps.js';
import type { PartitionRow } from '../storage/shared-rows.js';
import type { Database } from '../storage/sqlite.js';
import { inTransaction, inTransactionOfSmallStatements } from '../storage/transaction.js';
import { removeImportedRows } from './aborted-import.js';
import { needsWriteBefore } from './history-deletion.js';
import { Projectors } from './projectors.js';
import { latestPurgeId, removePurgedRows } from './purge.js';
import { Tables } from './tables.js';

/** The objects that hold the read model's rows in memory. They are replaced by new ones when the database is purged. */
interface Writers {
  readonly tables: Tables;
  readonly projectors: Projectors;
}

export class Projection {
  #writers: Writers;
  readonly #feed: FeedRecorder;
  #purgeId: number;
  /** Whether another partition has purged the file, and this partition has not reached that purge yet. */
  #isBehindPurge: boolean;
  #position: number;
  #recordTimeMs: number;
  #writtenPosition: number;
  #completeSinceMs: number | null;
  /** Whether records are missing, and their changes are not restored yet. */
  #isRestoring: boolean;

  constructor(
    private readonly database: Database,
    readonly partitionId: number,
    private readonly block = new CurrentRowBlock(database),
  ) {
    const row = database.prepare<PartitionRow>('SELECT * FROM partitions WHERE id = ?').get(partitionId);
    this.#position = row?.position ?? 0;
    this.#writtenPosition = this.#position;
    this.#recordTimeMs = row?.recordTimeMs ?? 0;
    this.#completeSinceMs = row?.completeSinceMs ?? null;
    this.#isRestoring = row?.isRestoring === 1;
    this.#feed = new FeedRecorder(partitionId, this.#isRestoring);
    this.#purgeId = row?.purgeId ?? 0;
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

  /** The approximate number of rows that wait for `write`. */
  get unwritten(): number {
    return this.tables.unwritten;
  }

  /** Whether the next write has something for a reader that does not ask for it: an export, or the log of incidents. */
  get hasSubscriber(): boolean {
    return !this.tables.incidentNotifications.isEmpty || this.#feed.isOn(this.tables);
  }

  /** How far the projection has come, counting only the records whose changes are already written to the database. */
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

  /**
   * Whether the read model has a gap that the log cannot fill. That is the case if it needs records from before `firstPosition`,
   * where the log begins, or if an earlier restore was interrupted.
   */
  lacks(firstPosition: number): boolean {
    return this.#isRestoring || firstPosition > this.#position + 1;
  }

  /**
   * Records a gap. The history is complete only from the next record on, and the running instances must be restored.
   * @param next the oldest record that the log still has
   * @param purgePosition the position of the last purge's command; no history from before it is missing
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
    this.#feed.noteGap();
  }

  /**
   * Ends the restoring after a gap in the log. The rows now match the engine's state at this position, and the projection
   * continues after it.
   */
  endRestoring(position: number): void {
    this.#isRestoring = false;
    this.#position = Math.max(position, this.#position);
  }

  /** Applies the next record. A record that was applied before is ignored. */
  apply(record: AnyRecord): void {
    if (record.position <= this.#position) {
      // The first members of a document may have been applied one by one.
      if (isDocumentCreated(record) && lastPositionOf(record) > this.#position)
        for (const member of expandDocument(record)) this.apply(member);
      return;
    }
    // A new partition stores its progress row before it looks up the id of any name. The cleanup that deletes unused ids waits
    // only for partitions that have such a row. Without the row, it could delete an id that this partition is about to use.
    if (this.#position === 0) this.#storeProgress(this.#purgeId, 0);
    if (record.valueType === 'PURGE' && record.intent === 'PURGED') {
      this.purge({ changeId: record.value.changeId, key: record.key });
    } else if (!this.#isBehindPurge) {
      this.#project(record);
    }
    this.#position = lastPositionOf(record);
    this.#recordTimeMs = record.timestamp;
    this.#feed.observe(record.timestamp);
  }

  /**
   * Writes everything that was applied.
   * @param cachedRows how many rows of each table stay in memory
   * @returns the instances and definitions that have changed
   * @throws {Error} of SQLite; nothing is lost, and the call may be repeated
   */
  write(cachedRows = MAX_CACHED_ROWS): Change {
    this.#store(cachedRows);
    return this.tables.changes.take();
  }

  /**
   * Removes all rows at once, unless the partition has reached this purge already.
   * @throws {Error} of SQLite; nothing has changed, and the call may be repeated
   */
  purge(purge: Purge): void {
    if (purge.changeId <= this.#purgeId) return;
    // Any gap in the history is forgotten, because the purge would have removed the missing rows anyway.
    this.#completeSinceMs = null;
    inTransaction(this.database, () => {
      removePurgedRows(this.database, purge);
      this.#storeProgress(purge.changeId, 0);
      this.#feed.write(this.tables, this.#pendingWrite);
    });
    this.#purgeId = purge.changeId;
    this.#writtenPosition = this.#position;
    this.#isBehindPurge = latestPurgeId(this.database) > this.#purgeId;
    this.#writers = this.#newWriters();
    this.tables.changes.touchAll();
  }

  /** Removes the rows of an aborted import. A crash before the next write repeats the removal, which is harmless. */
  #removeImport(): void {
    this.#store(0);
    inTransaction(this.database, () => removeImportedRows(this.database, this.partitionId));
    this.#writers = this.#newWriters();
    this.tables.noted.delete({ resourceType: 'IMPORT', resourceKey: 0, decisionNumber: 0 });
    this.tables.changes.touchAll();
  }

  #project(record: AnyRecord): void {
    if (record.valueType === 'IMPORT' && record.intent === 'ABORTED') this.#removeImport();
    if (record.valueType === 'LOWEST_KEY' && record.intent === 'SKIPPED')
      this.#feed.noteSkip(this.tables, record);
    // Projecting imported history queries the database to see whether the instance's sequence flows are already imported. The
    // rows that are still in memory are therefore written first.
    const isHistory = record.valueType === 'HISTORY' && record.recordType === 'EVENT';
    if (isHistory || completesStoredParts(record)) this.#store(MAX_CACHED_ROWS);
    const isDeletion = record.valueType === 'HISTORY_DELETION';
    if (isDeletion && needsWriteBefore(this.tables, record.value, this.#writtenPosition))
      this.#store(MAX_CACHED_ROWS);
    this.#writers.projectors.apply(record);
  }

  #store(cachedRows: number): void {
    const { tables } = this;
    const write = this.#pendingWrite;
    inTransactionOfSmallStatements(this.database, () => {
      this.#isBehindPurge = latestPurgeId(this.database) > this.#purgeId;
      if (!this.#isBehindPurge) tables.write();
      this.#storeProgress(this.#purgeId, tables.startOrder.backMs);
      this.#feed.write(tables, write);
    });
    this.#feed.written(tables, write);
    tables.written(cachedRows);
    this.#writtenPosition = this.#position;
  }

  get #pendingWrite(): RecordedWrite {
    return {
      writtenPosition: this.#writtenPosition,
      position: this.#position,
      recordTimeMs: this.#recordTimeMs,
      isRestoring: this.#isRestoring,
    };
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
    const tables = new Tables(this.database, this.partitionId, this.block);
    return {
      tables,
      projectors: new Projectors(tables, { partitionId: this.partitionId, position: this.#position }),
    };
  }
}
