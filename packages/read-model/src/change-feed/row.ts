/**
 * The tables of the change feed, from which an exporter learns which rows it has to copy into another database (ADR 239).
 * Invariant: while a partition's feed is on, `feedChanges` lists every exported row that was changed by a log record between
 * `fromPosition` (exclusive) and `untilPosition`.
 */
import type { HistoryDeletionValue } from '@grevy/protocol';

export interface ChangeFeedTables {
  readonly changeFeeds: ChangeFeedRow;
  readonly feedChanges: FeedChangeRow;
  readonly feedDeletions: FeedDeletionRow;
  readonly feedSkips: FeedSkipRow;
}

/**
 * The phase of a partition's change feed.
 * - `OFF`: only deletions are recorded, and retention does not wait for the exporter.
 * - `NEW`: rows have changed without being recorded, so the exporter has to copy all rows. Retention removes nothing.
 * - `COPYING`: the exporter is copying all rows. Retention removes nothing.
 * - `FOLLOWING`: the target has everything up to `fromPosition`.
 */
export type FeedPhase = 'OFF' | 'NEW' | 'COPYING' | 'FOLLOWING';

/** The state of a partition's change feed. The row exists from the first time that the feed is switched on. */
export interface ChangeFeedRow {
  readonly partition: number;
  /** The feed's current phase, as one of the values of `FeedPhase`. */
  readonly phase: string;
  /** The id under which the export's target database knows this Grevy installation. */
  readonly installation: string | null;
  readonly fromPosition: number;
  /** The timestamp of the record at `fromPosition`. Like `untilMs`, it is null if the read model has missed that record. */
  readonly fromMs: number | null;
  /** An upper bound for the keys of this partition's rows that existed at the log position `fromPosition`. */
  readonly highestKey: number;
  readonly untilPosition: number;
  readonly untilMs: number | null;
}

/** One transaction of the read model. It covers the log records after the previous row's `untilPosition`. */
export interface FeedChangeRow {
  readonly partition: number;
  readonly untilPosition: number;
  readonly untilMs: number;
  /** The lowest and the highest timestamp of the transaction's records, which are not ordered if the clock was set back. */
  readonly minMs: number;
  readonly maxMs: number;
  readonly highestKey: number;
  readonly keyCount: number;
  /** The keys of the rows that the transaction has changed: a `ChangedKeys` object as JSON text. */
  readonly changedKeys: string;
}

export interface FeedDeletion {
  /**
   * The kind of the deleted resource. `IMPORT` is an aborted import, which deletes all history of its partition and has no key.
   */
  readonly resourceType: HistoryDeletionValue['resourceType'] | 'IMPORT';
  readonly resourceKey: number;
  readonly decisionNumber: number;
}

export interface FeedDeletionRow {
  readonly partition: number;
  /** The log position of the last record in the transaction that made the deletion. */
  readonly position: number;
  readonly resourceType: string;
  readonly resourceKey: number;
  readonly decisionNumber: number;
  readonly deletedMs: number;
}

/**
 * A range of log positions and keys that a partition has jumped over without using them (ADR 76). The row is written even while
 * the change feed is off, because the export may be switched on later.
 */
export interface FeedSkipRow {
  readonly partition: number;
  readonly untilPosition: number;
  /**
   * The last log position before the range that the partition has jumped over. `highestKey` is the last key before that range.
   */
  readonly fromPosition: number;
  readonly highestKey: number;
  /** The time at which the partition skipped ahead to higher log positions and keys. */
  readonly skippedMs: number;
}
