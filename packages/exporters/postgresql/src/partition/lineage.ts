/**
 * Decides whether the PostgreSQL tables contain this partition's own history (ADR 239). It compares timestamps, because keys and
 * positions are not unique: every installation uses the same ones, and a restore by version 1.0.0 reuses them.
 */
import { randomUUID } from 'node:crypto';
import { type Key, keyFromText, keyToText, makeKey, MAX_KEY_COUNTER } from '@grevy/protocol';
import type { ChangeFeed, FeedState } from '@grevy/read-model/change-feed';
import { SYSTEM_RUNTIME } from '@grevy/runtime';
import type { Connection } from '../connection/connection.js';
import { ExportProblem } from '../errors.js';
import { COMPARED_INSTANCES, LEASE_MS } from '../limits.js';
import type { PartitionStatus, StatusStore, StoredStatus, Target } from './status-store.js';

/**
 * How the tables compare with the local log. `same`: their last record is in this log. `unknown`: that record predates the change
 * feed, or the tables are empty. `behind`: the read model has not reached it yet. `diverged`: this log has a different record at
 * that position, has skipped it, or ends before it.
 */
type Comparison = 'same' | 'unknown' | 'behind' | 'diverged';

/** What a leader does next. `undo` means that the tables contain changes which a restore has rolled back. */
export type Verdict = 'export' | 'wait' | 'undo';

export interface LineageContext {
  /** The schema's name, quoted for SQL. */
  readonly schema: string;
  /** Returns the installation id of partition 1, or undefined if the server does not know it yet. */
  installationOfFirstPartition(): string | undefined;
}

export class Lineage {
  /**
   * Whether the tables have matched this partition's history at some point since the server started. A later divergence cannot be
   * caused by a restore.
   */
  #isConfirmed = false;
  /** When the tables were first found to have diverged, and their `checked_at` at that time. */
  #divergence: { readonly sinceMs: number; readonly checkedAt: string } | undefined;

  constructor(
    private readonly feed: ChangeFeed,
    private readonly context: LineageContext,
  ) {}

  /**
   * Compares the tables' status with the local change feed.
   * @param logEnd the last position of the log, or Infinity on a follower, which does not know it
   */
  compare(status: PartitionStatus | undefined, local: FeedState, logEnd: number): Comparison {
    if (status === undefined) return 'unknown';
    const { readPosition, readMs } = status;
    if (readPosition > local.untilPosition) return readPosition > logEnd ? 'diverged' : 'behind';
    if (this.feed.skipOver(readPosition, readMs) !== undefined) return 'diverged';
    const hasRecord = readMs === null ? undefined : this.feed.hasRecord(readPosition, readMs);
    if (hasRecord === undefined) return 'unknown';
    return hasRecord ? 'same' : 'diverged';
  }

  /** Records that the tables match this partition's history and belong to this installation. */
  confirm(local: FeedState, installation: string | undefined): void {
    if (installation !== undefined && installation !== local.installation)
      this.feed.setInstallation(installation);
    this.#isConfirmed = true;
    this.#divergence = undefined;
  }

  /**
   * Decides what the leader does next. The caller must hold the partition's lock.
   * @throws {ExportProblem} if the tables belong to another installation or history
   */
  async judge(
    connection: Connection,
    store: StatusStore,
    target: Target,
    local: FeedState,
    logEnd: number,
  ): Promise<Verdict> {
    const { status, installation } = target;
    const comparison = this.compare(status, local, logEnd);
    if (comparison === 'behind') return 'wait';
    if (installation === undefined) {
      if (!(await this.#claim(store, local))) return 'wait';
    } else if (installation !== local.installation) {
      if (comparison !== 'same' && !(await this.#recognizes(connection, installation))) return 'wait';
      this.feed.setInstallation(installation);
    }
    if (status === undefined) return 'export';
    if (comparison === 'diverged') return this.#verdictOnDivergence(status);
    const hasUnseenPast = comparison === 'unknown' && status.readPosition < local.fromPosition;
    if (hasUnseenPast && (await this.#hasReusedKeys(connection))) {
      throw new ExportProblem(
        'The schema has another history under the same keys.',
        'A backup was restored while the export was switched off. Name a new schema in grevy.postgresql.schema.',
      );
    }
    return 'export';
  }

  /**
   * Claims the schema for this installation. Only partition 1 does so, and only once it has a record, because empty installations
   * are indistinguishable.
   */
  async #claim(store: StatusStore, local: FeedState): Promise<boolean> {
    if (this.feed.partitionId !== 1 || local.untilPosition === 0) return false;
    const installation = local.installation ?? randomUUID();
    this.feed.setInstallation(installation);
    await store.claim(installation);
    return true;
  }

  /**
   * Returns whether the PostgreSQL schema belongs to this installation, for a read model that has no installation id to compare.
   * A read model lacks the id if it is new, was restored from a backup that predates the export, or has always been on a
   * follower.
   */
  async #recognizes(connection: Connection, installation: string): Promise<boolean> {
    if (await this.#sharesInstance(connection)) return true;
    if (this.feed.partitionId !== 1) {
      const ofFirst = this.context.installationOfFirstPartition();
      if (ofFirst === undefined || ofFirst === installation) return ofFirst !== undefined;
    }
    throw new ExportProblem(
      'The schema belongs to another installation.',
      `${this.context.schema} has the history of other data than this server's. Name another schema in grevy.postgresql.schema, or drop this one.`,
    );
  }

  /**
   * Decides whether to undo diverged rows or to wait. A copy of the installation, such as a backup restored for testing, must not
   * take the schema from the running original.
   */
  #verdictOnDivergence({ checkedAt, silenceMs }: StoredStatus): Verdict {
    if (!this.#isConfirmed && silenceMs >= LEASE_MS) return 'undo';
    this.#divergence ??= { sinceMs: SYSTEM_RUNTIME.monotonicMs(), checkedAt };
    // A deposed leader also sees a divergence until it learns of its successor, so it waits before it reports a problem.
    const mayBeDeposed =
      this.#isConfirmed && SYSTEM_RUNTIME.monotonicMs() - this.#divergence.sinceMs < LEASE_MS;
    if (mayBeDeposed || (!this.#isConfirmed && checkedAt === this.#divergence.checkedAt)) return 'wait';
    throw new ExportProblem(
      'Another copy of this installation writes the schema.',
      `Give one of the two another schema than ${this.context.schema} in grevy.postgresql.schema, and restart both.`,
    );
  }

  async #sharesInstance(connection: Connection): Promise<boolean> {
    const keys = this.feed.oldestStarts(COMPARED_INSTANCES).map(({ key }) => keyToText(key as Key));
    return (await this.#agreements(connection, 'process_instance_key = ANY ($1)', keys)).includes(true);
  }

  async #hasReusedKeys(connection: Connection): Promise<boolean> {
    const range = [0, MAX_KEY_COUNTER].map((counter) => keyToText(makeKey(this.feed.partitionId, counter)));
    const isOwn = 'process_instance_key BETWEEN ($1::bigint[])[1] AND ($1::bigint[])[2]';
    return (await this.#agreements(connection, isOwn, range)).includes(false);
  }

  /**
   * Returns, for each of the newest selected instances that the read model also has, whether its start time is the same in both
   * places.
   */
  async #agreements(
    connection: Connection,
    condition: string,
    keys: readonly string[],
  ): Promise<readonly boolean[]> {
    const rows = await connection.query<{ key: string; started_ms: string }>(
      `SELECT process_instance_key AS key, round(extract(epoch FROM started_at) * 1000) AS started_ms
       FROM ${this.context.schema}.process_instances WHERE ${condition} AND started_at IS NOT NULL
       ORDER BY 1 DESC LIMIT ${COMPARED_INSTANCES}`,
      keys,
    );
    return rows.flatMap(({ key, started_ms }) => {
      const startedMs = this.feed.startOf(keyFromText(key) ?? 0);
      return startedMs === undefined ? [] : [startedMs === Number(started_ms)];
    });
  }
}
