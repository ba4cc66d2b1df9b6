/**
 * Continues the chain of the newest full backup at every interval, and asks for a new full backup if that is impossible (ADR 76).
 * It runs on every broker, and writes on the one that leads partition 1. All that a successor needs is in the store.
 */
import type { BrokerLogger } from '@grevy/broker';
import type { Runtime, Timer } from '@grevy/protocol';
import { backoffMs } from '@grevy/protocol/backoff';
import { messageOf } from '@grevy/protocol/message-of';
import { sleep, withTimeout } from '@grevy/runtime';
import { isAddingPartitions } from '@grevy/scaling';
import {
  BACKUP_CHECK_PERIOD_MS,
  BACKUP_RETRY_MS,
  LAST_POINT_POLL_MS,
  LAST_POINT_TIMEOUT_MS,
  POINT_RETRY_MS,
  RESTORE_POINT_LATE_MS,
} from '../../limits.js';
import type { BackupScheduler } from '../backup-scheduler.js';
import { instantOf, type StoredBackup } from '../stored-backups.js';
import { type ChainBase, chainBaseIn } from './chain-base.js';
import { ChainWriter, type ChainWriterOptions } from './chain-writer.js';
import type { KeptLog, KeptPositions } from './kept-log.js';
import { BrokenChainError } from './pieces.js';
import { backupIdOfChain, listChainIds, removeChain } from './stored-chain.js';

export interface ContinuousBackupOptions extends ChainWriterOptions {
  /** Returns the interval between two points, or undefined while continuous backups are off. */
  readonly intervalMs: () => number | undefined;
  readonly leadsFirstPartition: () => boolean;
  readonly scheduler: Pick<BackupScheduler, 'refresh' | 'invalidate' | 'checkNow' | 'status'>;
  readonly keptLog: Pick<KeptLog, 'check'>;
  readonly runtime: Pick<Runtime, 'now' | 'monotonicMs' | 'after'>;
  readonly logger: BrokerLogger;
}

export interface ContinuousStatus {
  readonly intervalMs: number;
  /** The instant up to which the store has everything, or undefined if none is known. */
  readonly restorableMs: number | undefined;
  /** The time since that instant, or else since this broker began to write the chain. */
  readonly ageMs: number;
  readonly isLate: boolean;
  /** Why the last attempt has failed, if it has. */
  readonly failure: string | undefined;
}

/** What a broker knows while it writes the chain. */
interface Term {
  readonly sinceMs: number;
  writer?: ChainWriter | undefined;
  brokenChainId?: string;
  /** The newest completed backup when it was found that no chain can be continued, and when a new backup is due for that. */
  need?: { readonly afterBackupId: number | undefined; readonly dueMs: number } | undefined;
  restorable?: { readonly atMs: number; readonly backupId: number };
  failures: number;
  failure?: string | undefined;
  isFailureLogged?: boolean;
}

export class ContinuousBackups {
  #term: Term | undefined;
  #round: Promise<void> | undefined;
  #nextRoundMs = 0;
  #timer: Timer | undefined;
  #isClosed = false;

  constructor(private readonly options: ContinuousBackupOptions) {}

  start(): void {
    this.#tick();
  }

  /** The status, or undefined unless this broker writes the chain. */
  get status(): ContinuousStatus | undefined {
    const intervalMs = this.options.intervalMs();
    if (this.#term === undefined || intervalMs === undefined) return undefined;
    const { sinceMs, restorable, failure } = this.#term;
    const nowMs = this.options.runtime.now();
    const restorableMs = restorable?.atMs;
    // An idle installation has an old last point, so a new writer gets time to find out that nothing has changed since.
    const isLate = nowMs - Math.max(sinceMs, restorableMs ?? 0) > intervalMs + RESTORE_POINT_LATE_MS;
    return {
      intervalMs,
      restorableMs,
      ageMs: Math.max(0, nowMs - (restorableMs ?? sinceMs)),
      isLate,
      failure,
    };
  }

  /** The full backup whose chain has the latest restore point. */
  get latestBackupId(): number | undefined {
    return this.#term?.restorable?.backupId;
  }

  /** Returns when a full backup is due because no chain can be continued, or `Infinity`. */
  fullBackupDueMs(backups: readonly StoredBackup[]): number {
    const need = this.#term?.need;
    return need !== undefined && need.afterBackupId === newestCompleted(backups)?.backupId
      ? need.dueMs
      : Infinity;
  }

  /** Writes a last point, so that the store has all of a server that was stopped in order. */
  async close(): Promise<void> {
    const { runtime, logger } = this.options;
    this.#isClosed = true;
    this.#timer?.cancel();
    const late = new AbortController();
    const isStored = await withTimeout(this.#writeLastPoint(late.signal), runtime, LAST_POINT_TIMEOUT_MS);
    late.abort();
    if (isStored === true || !this.#isAlone) return;
    const reason = this.#term?.failure ?? 'The store has not responded in time.';
    logger.warn({}, `The backup store lacks the newest work of this server until its next start. ${reason}`);
  }

  get #isAlone(): boolean {
    return this.options.configuration().brokers.length === 1;
  }

  /** Waits for the full backup with which a chain begins, as it does after a restore. Resolves to false if it has failed. */
  async #writeLastPoint(late: AbortSignal): Promise<boolean> {
    const { intervalMs, leadsFirstPartition, scheduler, runtime } = this.options;
    await this.#round;
    const interval = intervalMs();
    if (interval === undefined || !leadsFirstPartition()) return true;
    const term = (this.#term ??= { sinceMs: runtime.now(), failures: 0 });
    while (!late.aborted) {
      const hasFailed = term.failures > 0;
      await this.#runRound(term, interval);
      if (term.failures === 0 && !hasFailed) return true;
      if (term.failures === 0) continue;
      if (term.need === undefined || !this.#isAlone || scheduler.status?.isStoreUp !== true) break;
      await sleep(runtime, LAST_POINT_POLL_MS);
    }
    return false;
  }

  /** The ticks go on while a round waits for the store, so that the kept log is given up in time. */
  #tick(): void {
    const { intervalMs, leadsFirstPartition, keptLog, runtime } = this.options;
    this.#timer?.cancel();
    if (this.#isClosed) return;
    keptLog.check();
    const interval = intervalMs();
    let delayMs = Math.min(interval ?? Infinity, BACKUP_CHECK_PERIOD_MS);
    if (interval === undefined || !leadsFirstPartition()) {
      this.#term = undefined;
      this.#nextRoundMs = 0;
      if (interval !== undefined) delayMs = Math.min(delayMs, POINT_RETRY_MS.first);
    } else if (this.#round === undefined) {
      const term = (this.#term ??= { sinceMs: runtime.now(), failures: 0 });
      // A shortened interval applies at once.
      const restMs = Math.min(this.#nextRoundMs - runtime.monotonicMs(), interval);
      this.#nextRoundMs = runtime.monotonicMs() + restMs;
      if (restMs > 0) delayMs = Math.min(delayMs, Math.ceil(restMs));
      else {
        this.#round = this.#runRound(term, interval).finally(() => {
          this.#round = undefined;
          this.#tick();
        });
      }
    }
    this.#timer = runtime.after(delayMs, () => this.#tick());
  }

  async #runRound(term: Term, intervalMs: number): Promise<void> {
    const { runtime, logger } = this.options;
    const startedMs = runtime.monotonicMs();
    try {
      await this.#extend(term);
      // The point that follows a failure may have an old cut, so the next one is taken at once.
      this.#nextRoundMs = term.failures > 0 ? 0 : startedMs + intervalMs;
      [term.failures, term.failure, term.isFailureLogged] = [0, undefined, false];
    } catch (error) {
      const failure = messageOf(error);
      // Short failures are not logged, because each failover causes some.
      if (term.isFailureLogged !== true && this.status?.isLate === true) {
        logger.warn({ error }, `Continuous backups are behind: ${failure}`);
        term.isFailureLogged = true;
      }
      const { first, max } = POINT_RETRY_MS;
      // Waiting for a full backup costs the store nothing, and its chain should begin soon.
      this.#nextRoundMs =
        runtime.monotonicMs() + backoffMs(term.need === undefined ? term.failures : 1, first, max);
      [term.failures, term.failure] = [term.failures + 1, failure];
    }
  }

  async #extend(term: Term): Promise<void> {
    const { scheduler, configuration, runtime, logger } = this.options;
    await scheduler.refresh();
    const { backups, isStoreUp = false } = scheduler.status ?? {};
    if (!isStoreUp) scheduler.invalidate();
    if (!isStoreUp || backups === undefined) throw new Error('The store cannot be read.');
    if (isAddingPartitions(configuration())) throw new Error('Partitions are being added.');
    const base = chainBaseIn(backups, configuration());
    const afterBackupId = newestCompleted(backups)?.backupId;
    // If the current base has been deleted, the chain of an older backup is not taken up again.
    if (base !== undefined && base.backupId < (term.writer?.base.backupId ?? 0))
      term.brokenChainId = base.chainId;
    if (base === undefined || base.chainId === term.brokenChainId) {
      term.writer = undefined;
      if (term.need === undefined || term.need.afterBackupId !== afterBackupId)
        term.need = { afterBackupId, dueMs: runtime.now() };
      this.#keep('none', backups);
      // A cluster waits for the schedule's next check, because its leaders still move just after a start.
      if (this.#isAlone) scheduler.checkNow();
      throw new Error(
        isBackingUp(backups) ? 'A full backup is being taken.' : 'A new full backup is needed.',
      );
    }
    term.need = undefined;
    await this.#continue(term, base, backups).catch((error: unknown) => {
      if (!(error instanceof BrokenChainError)) throw error;
      logger.warn(
        { error },
        `The chain of backup ${base.backupId} has ended, because ${error.message}. A new full backup is needed`,
      );
      term.brokenChainId = base.chainId;
      // The pause keeps a fault that breaks every chain from taking one full backup after another.
      term.need = { afterBackupId, dueMs: Math.max(runtime.now(), base.startedMs + BACKUP_RETRY_MS) };
      throw error;
    });
  }

  async #continue(term: Term, base: ChainBase, backups: readonly StoredBackup[]): Promise<void> {
    const { backupId } = base;
    const current = term.writer?.base.chainId === base.chainId ? term.writer : undefined;
    const writer = (term.writer = current ?? (await this.#open(base, backups)));
    term.restorable ??= { atMs: writer.lastPointMs || instantOf(base), backupId };
    // Only progress renews the lease on the logs.
    if (current === undefined || term.failures === 0) this.#keep(writer.positions, backups);
    term.restorable = { atMs: await writer.extend(), backupId };
  }

  async #open(base: ChainBase, backups: readonly StoredBackup[]): Promise<ChainWriter> {
    const writer = await ChainWriter.open(base, this.options);
    this.#removeOrphans(base, backups).catch((error: unknown) =>
      this.options.logger.warn(
        { error },
        `The chain of a deleted backup cannot be removed: ${messageOf(error)}`,
      ),
    );
    return writer;
  }

  /** Removes what is left of the chains of deleted backups, including those that a release without chains has deleted. */
  async #removeOrphans(current: ChainBase, backups: readonly StoredBackup[]): Promise<void> {
    const { store } = this.options;
    for (const chainId of await listChainIds(store)) {
      const id = backupIdOfChain(chainId);
      if (id < current.backupId && !backups.some(({ backupId }) => backupId === id))
        await removeChain(store, chainId);
    }
  }

  /** No response is awaited, because a broker that misses this only keeps more of its log. */
  #keep(needed: KeptPositions, backups: readonly StoredBackup[]): void {
    const { brokers } = this.options;
    // A running backup will begin a chain at its own cut, which may be earlier than the last point of the current chain.
    const positions = isBackingUp(backups) ? 'same' : needed;
    for (const nodeId of brokers.withReplicas())
      brokers
        .stepsOf(nodeId)
        .keep({ positions })
        .catch(() => undefined);
  }
}

function isBackingUp(backups: readonly StoredBackup[]): boolean {
  return backups.some(({ isRunning }) => isRunning);
}

function newestCompleted(backups: readonly StoredBackup[]): StoredBackup | undefined {
  return backups.find(({ state }) => state === 'COMPLETED');
}
