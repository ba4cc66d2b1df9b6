/**
 * Adds an entry to a partition's change feed whenever the projection writes to the database, in the same transaction. While the
 * feed is off, changed rows are not recorded, but deletions and jumps in the log's positions are.
 */
import { type Key, makeKey, partitionOfKey, type RecordOf } from '@grevy/protocol';
import type { Tables } from '../projection/tables.js';
import { CHANGED_KINDS, type ChangedKeys, type ChangedKind } from './changed-keys.js';
import { isUnbroken, restartFeed } from './feed-switch.js';
import type { ChangeFeedRow } from './row.js';

export interface RecordedWrite {
  /** The position that the previous write reached. */
  readonly writtenPosition: number;
  readonly position: number;
  readonly recordTimeMs: number;
  readonly isRestoring: boolean;
}

export class FeedRecorder {
  #minMs = Infinity;
  #maxMs = -Infinity;

  /**
   * Creates the recorder of one partition.
   * @param hasGap whether a gap in the history is being filled, which changes rows that no log record accounts for
   */
  constructor(
    private readonly partitionId: number,
    private hasGap: boolean,
  ) {}

  observe(timestamp: number): void {
    if (timestamp < this.#minMs) this.#minMs = timestamp;
    if (timestamp > this.#maxMs) this.#maxMs = timestamp;
  }

  noteGap(): void {
    this.hasGap = true;
  }

  /**
   * Records in the table `feedSkips` that the log has jumped over a range of positions, as it does after a restore. The log has
   * several LOWEST_KEY records for one jump. The first of them inserts the row, and the others change nothing.
   */
  noteSkip({ statements }: Tables, { position, timestamp, value }: RecordOf<'LOWEST_KEY'>): void {
    const highestKey = makeKey(this.partitionId, value.previousCounter);
    statements
      .prepared(
        'INSERT OR IGNORE INTO feedSkips (partition, untilPosition, fromPosition, highestKey, skippedMs) VALUES (?, ?, ?, ?, ?)',
      )
      .run(this.partitionId, value.counter, position - 1, highestKey, timestamp);
  }

  isOn(tables: Tables): boolean {
    return (this.#feedIn(tables)?.phase ?? 'OFF') !== 'OFF';
  }

  /** Adds a write to the feed. It must run after the rows and the progress have been written. */
  write(tables: Tables, write: RecordedWrite): void {
    const feed = this.#feedIn(tables);
    if (feed === undefined || write.isRestoring) return;
    this.#writeDeletions(tables, write);
    if (feed.phase === 'OFF') return;
    if (this.hasGap || !isUnbroken(feed, write.writtenPosition))
      restartFeed(tables.database, this.partitionId);
    else if (write.position > write.writtenPosition) this.#writeChanges(tables, write);
  }

  /**
   * Resets the recorder after a database commit. While a gap in the history is being filled, nothing is added to the change feed.
   * The deletions that were noted in that time are therefore kept for a later write.
   */
  written(tables: Tables, { isRestoring }: RecordedWrite): void {
    tables.noted.written({ keepsDeletions: isRestoring });
    this.hasGap = isRestoring;
    this.#minMs = Infinity;
    this.#maxMs = -Infinity;
  }

  #feedIn({ statements }: Tables): ChangeFeedRow | undefined {
    return statements
      .prepared<ChangeFeedRow>('SELECT * FROM changeFeeds WHERE partition = ?')
      .get(this.partitionId);
  }

  #writeDeletions({ noted, statements }: Tables, { position, recordTimeMs }: RecordedWrite): void {
    for (const { resourceType, resourceKey, decisionNumber } of noted.deletions) {
      statements
        .prepared(
          `INSERT OR IGNORE INTO feedDeletions (partition, position, resourceType, resourceKey, decisionNumber, deletedMs)
         VALUES (?, ?, ?, ?, ?, ?)`,
        )
        .run(this.partitionId, position, resourceType, resourceKey, decisionNumber, recordTimeMs);
    }
  }

  #writeChanges(tables: Tables, { position, recordTimeMs }: RecordedWrite): void {
    const changed: ChangedKeys = {};
    let keyCount = 0;
    let highestKey = 0;
    for (const kind of CHANGED_KINDS) {
      const keys = [...unwrittenKeys(tables, kind), ...tables.noted.keysOf(kind)];
      if (keys.length > 0) changed[kind] = keys;
      keyCount += keys.length;
      if (kind === 'auditLog') continue;
      for (const key of keys)
        if (key > highestKey && partitionOfKey(key as Key) === this.partitionId) highestKey = key;
    }
    const times = [recordTimeMs, Math.min(this.#minMs, recordTimeMs), Math.max(this.#maxMs, recordTimeMs)];
    tables.statements
      .prepared(
        `INSERT OR REPLACE INTO feedChanges (partition, untilPosition, untilMs, minMs, maxMs, highestKey, keyCount, changedKeys)
         VALUES (?, ?, ?, ?, ?, ?, ?, ?)`,
      )
      .run(this.partitionId, position, ...times, highestKey, keyCount, JSON.stringify(changed));
    tables.statements
      .prepared('UPDATE changeFeeds SET untilPosition = ?, untilMs = ? WHERE partition = ?')
      .run(position, recordTimeMs, this.partitionId);
  }
}

function unwrittenKeys(tables: Tables, kind: ChangedKind): Iterable<number> {
  switch (kind) {
    case 'definitions':
    case 'decisions':
    case 'decisionInstances':
    case 'rootsOfDeletedDecisions':
      return [];
    case 'processInstances':
      return new Set([...tables.processInstances.unwrittenKeys(), ...tables.takenFlows.unwrittenInstances()]);
    case 'variables':
      return [...tables.documents.unwrittenKeys(), ...tables.variables.unwrittenKeys()];
    case 'elementInstances':
    case 'jobs':
    case 'incidents':
    case 'userTasks':
    case 'auditLog':
      return tables[kind].unwrittenKeys();
  }
}
