/** The change feed of one partition, as its exporter reads and acknowledges it. */
import { makeKey, MAX_KEY_COUNTER } from '@grevy/protocol';
import { FEED_DELETIONS_PER_STEP, FEED_KEYS_PER_STEP, FEED_WRITES_PER_STEP } from '../limits.js';
import type { Database } from '../storage/sqlite.js';
import { inSnapshot, inTransaction } from '../storage/transaction.js';
import { CHANGED_KINDS, type ChangedKeys } from './changed-keys.js';
import { feedOf, isUnbroken, progressOf, startFeed, stopFeed } from './feed-switch.js';
import type { ChangeFeedRow, FeedChangeRow, FeedDeletion, FeedPhase, FeedSkipRow } from './row.js';

export interface FeedState extends ChangeFeedRow {
  readonly phase: FeedPhase;
  /** The change id of the last purge that the partition has reached. */
  readonly purgeId: number;
  /** The time between the oldest and the newest of the records that the exporter has not acknowledged. */
  readonly backlogMs: number;
}

/** The deletions and changes between two positions of the log. The deletions apply before the changes. */
export interface FeedStep {
  readonly fromPosition: number;
  readonly untilPosition: number;
  /** The timestamp of the last record; undefined if the step has no changes. */
  readonly untilMs: number | undefined;
  readonly deletions: readonly FeedDeletion[];
  readonly changed: ChangedKeys;
}

export interface InstanceStart {
  readonly key: number;
  readonly startedMs: number;
}

/**
 * Selects the starts of instances. Imported instances, which have no position, are left out because their keys and start times
 * come from another installation.
 */
const STARTS = 'SELECT key, startedMs FROM processInstances WHERE since > 0';

export class ChangeFeed {
  constructor(
    readonly database: Database,
    readonly partitionId: number,
  ) {}

  /** Returns the state of the feed, or undefined while the feed is not recording or the read model is restoring a gap. */
  state(): FeedState | undefined {
    const { database, partitionId } = this;
    return inSnapshot(database, () => {
      const feed = feedOf(database, partitionId);
      const progress = progressOf(database, partitionId);
      if (progress?.isRestoring === 1 || !isUnbroken(feed, progress?.position ?? 0)) return undefined;
      const oldest = this.#writeWith(0);
      const backlogMs = oldest === undefined ? 0 : (feed.untilMs ?? 0) - oldest.minMs;
      return { ...feed, phase: feed.phase as FeedPhase, purgeId: progress?.purgeId ?? 0, backlogMs };
    });
  }

  start(): void {
    inTransaction(this.database, () => startFeed(this.database, this.partitionId));
  }

  stop(): void {
    inTransaction(this.database, () => stopFeed(this.database, this.partitionId));
  }

  setInstallation(installation: string): void {
    this.database
      .prepare('UPDATE changeFeeds SET installation = ? WHERE partition = ?')
      .run(installation, this.partitionId);
  }

  /**
   * Returns whether the timestamp fits the record that the feed has seen at this position. If it does not, the caller's position
   * comes from another log.
   * @returns undefined if the feed does not cover the position
   */
  hasRecord(position: number, timestamp: number): boolean | undefined {
    return inSnapshot(this.database, () => {
      const feed = feedOf(this.database, this.partitionId);
      if (feed === undefined || position < feed.fromPosition) return undefined;
      if (position === feed.fromPosition) return feed.fromMs === null ? undefined : feed.fromMs === timestamp;
      const write = this.#writeWith(position);
      return write && write.minMs <= timestamp && timestamp <= write.maxMs;
    });
  }

  /**
   * If records were lost, the log continues at a higher position, and so skips a range of positions. Returns the skipped range
   * that contains `position`, or undefined if there is none.
   */
  skipOver(position: number, timestamp: number | null): FeedSkipRow | undefined {
    return this.database
      .prepare<FeedSkipRow>(
        'SELECT * FROM feedSkips WHERE partition = ?1 AND fromPosition < ?2 AND untilPosition > ?2 AND skippedMs IS NOT ?3',
      )
      .get(this.partitionId, position, timestamp);
  }

  /**
   * Returns the next batch of deletions and changed rows after the log position `fromPosition`. The feed has not recorded changes
   * from before it was started, so for those positions only deletions are returned.
   */
  stepAfter(fromPosition: number): FeedStep {
    const { database, partitionId } = this;
    return inSnapshot(database, () => {
      const endOfDeletions = database
        .prepare<{ position: number }>(
          'SELECT position FROM feedDeletions WHERE partition = ? AND position > ? ORDER BY position LIMIT 1 OFFSET ?',
        )
        .get(partitionId, fromPosition, FEED_DELETIONS_PER_STEP)?.position;
      const limit = endOfDeletions ?? Number.MAX_SAFE_INTEGER;
      const last = this.#lastWriteOfStep(fromPosition, limit);
      const feedStart = Math.min(feedOf(database, partitionId)?.fromPosition ?? 0, limit);
      const untilPosition = last?.untilPosition ?? Math.max(fromPosition, feedStart);
      const range = [partitionId, fromPosition, untilPosition];
      const deletions = database
        .prepare<FeedDeletion>(
          'SELECT resourceType, resourceKey, decisionNumber FROM feedDeletions WHERE partition = ? AND position > ? AND position <= ?',
        )
        .all(...range);
      const writes = database
        .prepare<Pick<FeedChangeRow, 'changedKeys'>>(
          'SELECT changedKeys FROM feedChanges WHERE partition = ? AND untilPosition > ? AND untilPosition <= ?',
        )
        .all(...range);
      const changed = united(writes.map(({ changedKeys }) => JSON.parse(changedKeys) as ChangedKeys));
      return { fromPosition, untilPosition, untilMs: last?.untilMs, deletions, changed };
    });
  }

  /**
   * Records that the target database has all changes up to the position. In the phase `FOLLOWING`, the target also has all older
   * rows.
   */
  acknowledge(position: number, phase: 'COPYING' | 'FOLLOWING'): void {
    const { database, partitionId } = this;
    inTransaction(database, () => {
      const feed = feedOf(database, partitionId);
      // Ignore an outdated acknowledgement: the feed may have been restarted since the exporter read the feed's state.
      if (feed === undefined || feed.phase === 'OFF' || position < feed.fromPosition) return;
      const followed = 'FROM feedChanges WHERE partition = ?1 AND untilPosition <= ?2';
      database
        .prepare(
          `UPDATE changeFeeds SET fromPosition = last.untilPosition, fromMs = last.untilMs,
             highestKey = max(changeFeeds.highestKey, (SELECT max(highestKey) ${followed}))
           FROM (SELECT untilPosition, untilMs ${followed} ORDER BY untilPosition DESC LIMIT 1) AS last
           WHERE partition = ?1`,
        )
        .run(partitionId, position);
      database.prepare(`DELETE ${followed}`).run(partitionId, position);
      database.prepare('UPDATE changeFeeds SET phase = ? WHERE partition = ?').run(phase, partitionId);
    });
  }

  /** The oldest process instances that have started in this partition. */
  oldestStarts(count: number): readonly InstanceStart[] {
    return this.database
      .prepare<InstanceStart>(`${STARTS} AND key BETWEEN ? AND ? ORDER BY key LIMIT ?`)
      .all(makeKey(this.partitionId, 0), makeKey(this.partitionId, MAX_KEY_COUNTER), count);
  }

  /** Returns the start time of a process instance, or undefined if the read model has not projected its start. */
  startOf(processInstanceKey: number): number | undefined {
    return this.database.prepare<InstanceStart>(`${STARTS} AND key = ?`).get(processInstanceKey)?.startedMs;
  }

  hasInstance(key: number): boolean {
    return this.database.prepare('SELECT 1 FROM processInstances WHERE key = ?').get(key) !== undefined;
  }

  hasEvaluation(key: number): boolean {
    return (
      this.database.prepare('SELECT 1 FROM decisionInstances WHERE evaluation = ?').get(key) !== undefined
    );
  }

  #writeWith(position: number): Pick<FeedChangeRow, 'minMs' | 'maxMs'> | undefined {
    return this.database
      .prepare<FeedChangeRow>(
        'SELECT minMs, maxMs FROM feedChanges WHERE partition = ? AND untilPosition >= ? ORDER BY untilPosition LIMIT 1',
      )
      .get(this.partitionId, position);
  }

  #lastWriteOfStep(fromPosition: number, limit: number) {
    const next = this.database.prepare<Pick<FeedChangeRow, 'untilPosition' | 'untilMs' | 'keyCount'>>(
      `SELECT untilPosition, untilMs, keyCount FROM feedChanges
       WHERE partition = ? AND untilPosition > ? AND untilPosition <= ? ORDER BY untilPosition LIMIT 1`,
    );
    let last: ReturnType<typeof next.get>;
    for (let writes = 0, keys = 0; writes < FEED_WRITES_PER_STEP && keys < FEED_KEYS_PER_STEP; writes += 1) {
      const write = next.get(this.partitionId, last?.untilPosition ?? fromPosition, limit);
      if (write === undefined) break;
      last = write;
      keys += write.keyCount;
    }
    return last;
  }
}

/**
 * Merges the changed keys of several writes, and sorts them. All partitions then lock shared rows, such as those of definitions,
 * in the same order, which prevents deadlocks in the target database.
 */
function united(writes: readonly ChangedKeys[]): ChangedKeys {
  const changed: ChangedKeys = {};
  for (const kind of CHANGED_KINDS) {
    const keys = new Set<number>();
    for (const write of writes) for (const key of write[kind] ?? []) keys.add(key);
    if (keys.size > 0) changed[kind] = [...Float64Array.from(keys).sort()];
  }
  return changed;
}
