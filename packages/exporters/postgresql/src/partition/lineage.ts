/**
 * Decides whether the PostgreSQL tables contain this partition's own history (ADR 239). It compares timestamps, because keys and
 * positions prove nothing: every installation generates the same ones. A server whose restore from a backup has skipped no
 * positions also reuses its earlier keys and positions.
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
 * How the last record that was exported to the PostgreSQL tables compares with the local log:
 * - `same`: this log has that record.
 * - `unknown`: that record is older than the change feed, or the tables are empty.
 * - `behind`: the local read model has not reached that record yet.
 * - `diverged`: this log has another record at that position, has skipped the position, or ends before it.
 */
type Comparison = 'same' | 'unknown' | 'behind' | 'diverged';

/**
 * What the partition's leader does next with the PostgreSQL tables. `undo` means that the server was restored from a backup, so
 * the leader must first remove the changes that the tables got after that backup.
 */
export type Verdict = 'export' | 'wait' | 'undo';

export interface LineageContext {
  /** The schema's name, quoted for SQL. */
  readonly schema: string;
  /** Returns the installation id of partition 1, or undefined if the server does not know it yet. */
  installationOfFirstPartition(): string | undefined;
}

export class Lineage {
  /**
   * Whether the PostgreSQL tables have matched this partition's history at least once since the server started. If they diverge
   * after that, a restore of this server's data cannot be the cause.
   */
  #isConfirmed = false;
  /**
   * Set when the PostgreSQL tables are first found to differ from this partition's history. It has the time of that finding, and
   * the value of the column `checked_at` at that time.
   */
  #divergence: { readonly sinceMs: number; readonly checkedAt: string } | undefined;

  constructor(
    private readonly feed: ChangeFeed,
    private readonly context: LineageContext,
  ) {}

  /**
   * Checks whether the position that the PostgreSQL tables have reached belongs to the history of the local change feed.
   * @param logEnd the last position of the log, or Infinity on a follower, which does not know that position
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
   * Claims the PostgreSQL schema for this installation, and returns whether it has done so. Only partition 1 claims it, and only
   * after its first record, because an installation without any data could not be told apart from another empty one.
   */
  async #claim(store: StatusStore, local: FeedState): Promise<boolean> {
    if (this.feed.partitionId !== 1 || local.untilPosition === 0) return false;
    const installation = local.installation ?? randomUUID();
    this.feed.setInstallation(installation);
    await store.claim(installation);
    return true;
  }

  /**
   * Returns whether the PostgreSQL schema belongs to this installation, although the local read model does not have the schema's
   * installation id. The id is missing if the read model is new, comes from a backup older than the export, or has only ever been
   * on a follower.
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
   * Decides whether to undo the diverged rows in PostgreSQL or to wait. They are undone only if nobody has written to the schema
   * for a while. Otherwise a copy of the installation, such as a backup restored for testing, could take the schema from the
   * running original.
   */
  #verdictOnDivergence({ checkedAt, silenceMs }: StoredStatus): Verdict {
    if (!this.#isConfirmed && silenceMs >= LEASE_MS) return 'undo';
    this.#divergence ??= { sinceMs: SYSTEM_RUNTIME.monotonicMs(), checkedAt };
    // This leader may have been replaced without knowing it yet. Its successor would then be writing to the PostgreSQL tables,
    // which makes them look diverged. A leader therefore waits for a while before it reports the divergence as a problem.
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
   * Compares the start times of process instances in PostgreSQL with those in the local read model. It checks the newest
   * instances that meet the SQL `condition`. The result has one boolean for each instance that both databases have: whether the
   * two times are equal.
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
