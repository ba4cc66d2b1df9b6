/**
 * Takes the scheduled backups, deletes the expired ones, and tracks the status of backups (ADR 76).
 *
 * Invariants:
 *  1. Only the broker that leads partition 1 acts, and it reads the store before it does.
 *  2. After the first backup, all state is in the store, so another broker can take its place at any time.
 */
import type { BrokerLogger } from '@grevy/broker';
import type { Runtime, Timer } from '@grevy/protocol';
import { BACKUP_CHECK_PERIOD_MS, BACKUP_LIST_MAX_AGE_MS, BACKUP_RETRY_MS } from '../limits.js';
import { type BackupRetention, expiredBackups } from './backup-retention.js';
import { dueTime, firstTime, nextTime, retryTime, type Schedule } from './backup-schedule.js';
import type { StoredBackup } from './stored-backups.js';

/** The schedule, the retention and `sinceMs` are read at each use, because the rules of the installation may change them. */
export interface BackupSchedulerOptions {
  readonly schedule: Schedule | undefined;
  readonly retention: BackupRetention | undefined;
  /** The time since which a backup schedule has been configured on this broker. It is kept across restarts. */
  readonly sinceMs: number;
  readonly leadsFirstPartition: () => boolean;
  /** Returns the time at which continuous backups need a new full backup, whatever the schedule says, or `Infinity`. */
  readonly neededMs?: ((backups: readonly StoredBackup[]) => number) | undefined;
  /** Lists the stored backups, the newest first. */
  readonly list: () => Promise<readonly StoredBackup[]>;
  /** Resolves when the backup has begun. */
  readonly take: (backupId: number) => Promise<void>;
  readonly remove: (backup: StoredBackup) => Promise<void>;
  readonly runtime: Pick<Runtime, 'after' | 'now'>;
  readonly logger: BrokerLogger;
}

export interface BackupStatus {
  readonly isStoreUp: boolean;
  /** The backups in the last successful listing of the store, or undefined if there has been none. */
  readonly backups: readonly StoredBackup[] | undefined;
  /** Attempts that have failed since the last complete backup, scheduled or not. */
  readonly failures: number;
  /** The time at which the next backup is due, or undefined without a schedule. */
  readonly dueMs: number | undefined;
}

export class BackupScheduler {
  readonly #startedMs: number;
  #backups: readonly StoredBackup[] | undefined;
  #isStoreUp = true;
  /** The time until which `#backups` need not be read again. */
  #freshUntilMs = 0;
  #reading: Promise<void> | undefined;
  /** The consecutive scheduled attempts that failed to start, and so may have left nothing in the store. */
  #failedStarts = { count: 0, lastMs: 0 };
  /** The scheduled backup whose end has not been logged yet. */
  #runningId: number | undefined;
  #lastCleanupMs: number | undefined;
  #timer: Timer | undefined;
  #isClosed = false;

  constructor(private readonly options: BackupSchedulerOptions) {
    this.#startedMs = options.runtime.now();
    this.#checkLater();
  }

  /** Marks the cached list of backups as outdated, because a backup has begun or is being deleted. */
  invalidate(): void {
    this.#freshUntilMs = 0;
  }

  /** Reads the store again if the cached list is outdated and this broker leads partition 1. It never throws. */
  async refresh(): Promise<void> {
    if (!this.options.leadsFirstPartition()) this.invalidate();
    else if (this.options.runtime.now() >= this.#freshUntilMs) await this.#read();
  }

  /** The status of the backups, or undefined unless this broker leads partition 1. */
  get status(): BackupStatus | undefined {
    const { schedule, leadsFirstPartition } = this.options;
    if (!leadsFirstPartition()) return undefined;
    const backups = this.#backups;
    const newestMs = backups?.find(({ state }) => state === 'COMPLETED')?.startedMs ?? 0;
    const { count, lastMs } = this.#failedStarts;
    return {
      isStoreUp: this.#isStoreUp,
      backups,
      failures: Math.max(failuresOf(backups ?? []).length, lastMs > newestMs ? count : 0),
      dueMs: schedule && this.#dueMs(schedule),
    };
  }

  /** Starts whatever is due without waiting for the next check, unless a check is running. */
  checkNow(): void {
    if (this.#timer === undefined) return;
    this.#timer.cancel();
    this.#timer = undefined;
    void this.#check().finally(() => this.#checkLater());
  }

  close(): void {
    this.#isClosed = true;
    this.#timer?.cancel();
  }

  get #mayAct(): boolean {
    return !this.#isClosed && this.options.leadsFirstPartition();
  }

  #dueMs(schedule: Schedule): number {
    // Until the store has been listed, it is unknown whether it has a recent backup. So the next backup is due at the first
    // scheduled time after the broker's start.
    if (this.#backups === undefined) return firstTime(schedule, this.#startedMs);
    const { sinceMs, neededMs } = this.options;
    return Math.min(dueTime(schedule, this.#backups, sinceMs), neededMs?.(this.#backups) ?? Infinity);
  }

  #checkLater(): void {
    if (this.#isClosed) return;
    this.#timer = this.options.runtime.after(BACKUP_CHECK_PERIOD_MS, () => this.checkNow());
  }

  async #check(): Promise<void> {
    const { schedule, retention, runtime } = this.options;
    if (schedule === undefined && retention === undefined) return;
    await this.refresh();
    if (!this.#mayAct) return;
    this.#logEnd();
    // The cleanup runs first, because a full store cannot take a new backup.
    if (runtime.now() >= this.#cleanupMs) await this.#cleanUp();
    if (runtime.now() >= this.#attemptMs) await this.#attempt();
  }

  get #cleanupMs(): number {
    const { retention, sinceMs } = this.options;
    if (retention === undefined) return Infinity;
    return this.#lastCleanupMs === undefined
      ? firstTime(retention.cleanupSchedule, sinceMs)
      : nextTime(retention.cleanupSchedule, this.#lastCleanupMs);
  }

  get #attemptMs(): number {
    const { schedule } = this.options;
    const backups = this.#backups ?? [];
    if (schedule === undefined || (this.#isStoreUp && backups.some(({ isRunning }) => isRunning)))
      return Infinity;
    const dueMs = this.#dueMs(schedule);
    const failed = failuresOf(backups.filter(({ isScheduled }) => isScheduled));
    const failures = Math.max(failed.length, this.#failedStarts.count);
    if (failures === 0) return dueMs;
    const lastFailureMs = Math.max(failed[0]?.startedMs ?? 0, this.#failedStarts.lastMs);
    // Without a chain, nothing new reaches the store until a full backup has succeeded.
    const isUrgent = (this.options.neededMs?.(backups) ?? Infinity) < Infinity;
    const firstPauseMs = isUrgent ? BACKUP_CHECK_PERIOD_MS : BACKUP_RETRY_MS;
    return Math.max(dueMs, retryTime(schedule, lastFailureMs, failures, firstPauseMs));
  }

  async #attempt(): Promise<void> {
    const { take, runtime, logger } = this.options;
    await this.#read();
    if (!this.#mayAct || runtime.now() < this.#attemptMs) return;
    // The ID is the current time, as with `grevy backup create`, unless an operator has already used a higher ID.
    const backupId = Math.max(runtime.now(), (this.#backups?.[0]?.backupId ?? 0) + 1);
    try {
      if (!this.#isStoreUp) throw new Error('The store cannot be read.');
      await take(backupId);
      logger.info({ backupId }, `Scheduled backup ${backupId} has started`);
      this.#runningId = backupId;
      this.#failedStarts = { count: 0, lastMs: 0 };
    } catch (error) {
      this.#failedStarts = { count: this.#failedStarts.count + 1, lastMs: runtime.now() };
      logger.error(
        { error, backupId },
        `A scheduled backup could not start and will be retried: ${String(error)}`,
      );
    }
    this.invalidate();
  }

  #logEnd(): void {
    const { logger } = this.options;
    const backup = this.#backups?.find(({ backupId }) => backupId === this.#runningId);
    if (backup === undefined || backup.isRunning) return;
    const { backupId, state } = backup;
    this.#runningId = undefined;
    if (state === 'COMPLETED') logger.info({ backupId }, `Scheduled backup ${backupId} is complete`);
    else logger.error({ backupId }, `Scheduled backup ${backupId} has failed and will be retried`);
  }

  async #cleanUp(): Promise<void> {
    const { retention, remove, runtime, logger } = this.options;
    if (retention === undefined) return;
    this.#lastCleanupMs = runtime.now();
    await this.#read();
    if (!this.#isStoreUp) return;
    for (const backup of expiredBackups(this.#backups ?? [], retention, runtime.now())) {
      if (!this.#mayAct) return;
      const { backupId } = backup;
      try {
        await remove(backup);
        logger.info(
          { backupId },
          `Backup ${backupId} is deleted, because it is older than the retention window`,
        );
      } catch (error) {
        logger.warn(
          { error, backupId },
          `The expired backup ${backupId} cannot be deleted: ${String(error)}`,
        );
      }
      this.invalidate();
    }
  }

  #read(): Promise<void> {
    return (this.#reading ??= this.#readStore().finally(() => (this.#reading = undefined)));
  }

  async #readStore(): Promise<void> {
    const { list, runtime, logger } = this.options;
    // Set the cache's expiry before reading the store. If the store changes during the read, that change resets the expiry, and
    // the list is read again.
    this.#freshUntilMs = runtime.now() + BACKUP_LIST_MAX_AGE_MS;
    try {
      this.#backups = await list();
      this.#isStoreUp = true;
      if (!this.#backups.some(({ isRunning }) => isRunning)) return;
      this.#freshUntilMs = Math.min(this.#freshUntilMs, runtime.now() + BACKUP_CHECK_PERIOD_MS);
    } catch (error) {
      if (this.#isStoreUp) logger.warn({ error }, `The backup store cannot be read: ${String(error)}`);
      this.#isStoreUp = false;
    }
  }
}

/** Returns the failed backups that are newer than the newest complete backup. */
function failuresOf(backups: readonly StoredBackup[]): readonly StoredBackup[] {
  const complete = backups.findIndex(({ state }) => state === 'COMPLETED');
  return backups.slice(0, complete === -1 ? undefined : complete).filter(({ isRunning }) => !isRunning);
}
