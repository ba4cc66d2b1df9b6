/**
 * The exporters of a replica, in two groups. The leader's exporters run only while this replica leads, and continue at the
 * positions that the previous leader has stored. The replica's own exporters, such as the read model, run in every role.
 *
 * Invariants:
 *  1. Role changes, pauses and openings run one at a time. The role that was set last takes effect.
 *  2. A group is never open twice, because both instances would export the same records and overwrite each other's positions.
 */
import {
  ExporterDirector,
  ExporterLoadError,
  followedRecords,
  PHASE_AFTER,
  readPauseFile,
  validateExporters,
  watchExporters,
  writePauseFile,
  type ExporterSpec,
  type PartitionSettings,
  type PausablePhase,
  type PositionStore,
} from '@grevy/broker';
import type { PartitionLog } from '@grevy/log';
import { isConsent, type ExporterOperation, type ExportingOperation } from '@grevy/management';
import { invariant, InvariantError, type Runtime, type Timer } from '@grevy/protocol';
import type { BrokerLogger } from '@grevy/broker';
import {
  EXPORTERS_ERROR_MS,
  EXPORTERS_RETRY_MS,
  MAX_DELAYED_RECORDS,
  OWN_EXPORT_DELAY_MS,
  OWN_POSITIONS_PERIOD_MS,
} from '../limits.js';
import type { Pauses } from '../roles/node-heartbeat.js';

export interface ReplicaExportingOptions {
  readonly log: PartitionLog;
  readonly exporters: readonly ExporterSpec[];
  readonly settings: PartitionSettings['exporting'];
  /** The positions of the leader's exporters, which all replicas share. */
  readonly sharedPositions: PositionStore;
  /** The positions of the exporters that run on every replica, such as the read model. Each replica stores its own. */
  readonly ownPositions: PositionStore;
  /** The partition's directory. A file in it keeps exporting paused across restarts and role changes. */
  readonly directory: string | undefined;
  readonly logger: BrokerLogger;
  readonly runtime: Runtime;
}

type Status = ReturnType<ExporterDirector['status']>;

export class ReplicaExporting {
  readonly #options: ReplicaExportingOptions;
  #own: ExporterDirector | undefined;
  #led: ExporterDirector | undefined;
  #phase: PausablePhase = 'EXPORTING';
  #isSuspended = false;
  #isLeader = false;
  #isDiskFull = false;
  #change: Promise<void> = Promise.resolve();
  #isChanging = false;
  #committedPosition = 0;
  /** The position up to which the exporters that run on every replica have been notified of commits. */
  #notifiedPosition = 0;
  /** The timer that delays notifying the exporters that run on every replica of a commit. */
  #ownDelay: Timer | undefined;
  #onAdmission: () => void = () => undefined;

  constructor(options: ReplicaExportingOptions) {
    this.#options = options;
  }

  /**
   * Checks that the leader's exporters can be loaded and configured.
   * @throws {ExporterLoadError} when one of them would fail to start
   */
  validate(): Promise<void> {
    const { log, runtime } = this.#options;
    return validateExporters(this.#specs(false), log.partitionId, runtime);
  }

  /**
   * Opens the exporters that run on every replica. It also reopens them if compaction has removed records that they had not yet
   * exported.
   * @param fillGap restores the missed data, and resolves to a log position for the exporters. It resolves to undefined if
   * restoring is not possible yet, and the exporters then stay closed.
   * @throws when an exporter cannot be opened
   */
  open(fillGap: () => Promise<number | undefined>): Promise<void> {
    return this.#inTurn(async () => {
      await this.#own?.close();
      this.#own = undefined;
      const { directory } = this.#options;
      if (directory !== undefined) this.#phase = await readPauseFile(directory);
      const passedPosition = this.#isSuspended ? undefined : await fillGap();
      if (passedPosition === undefined) return;
      const { position } = await this.#options.log.find(Number.MAX_SAFE_INTEGER);
      this.#committedPosition = Math.max(this.#committedPosition, position);
      this.#own = await this.#start(true, this.#options.ownPositions, passedPosition);
    });
  }

  /**
   * Closes the exporters that run on every replica and deletes their positions, so that they read the whole log after `resume`.
   */
  suspend(): Promise<void> {
    this.#isSuspended = true;
    return this.#inTurn(async () => {
      await this.#own?.close();
      this.#own = undefined;
      await this.#options.ownPositions.save(new Map());
    });
  }

  /** Reopens the exporters that run on every replica after they were suspended. `fillGap` is as in `open`. */
  resume(fillGap: () => Promise<number | undefined>): Promise<void> {
    this.#isSuspended = false;
    return this.open(fillGap);
  }

  /** Sets whether this replica is the leader. The exporters that run only on the leader then start or stop in the background. */
  leads(isLeader: boolean): void {
    this.#isLeader = isLeader;
    this.notifyOwn();
    this.#inTurn(() => this.#changeRole()).catch((error: unknown) => this.#failed(error));
  }

  /** Whether an exporter is so far behind that commands must wait for it. */
  get stopsCommands(): boolean {
    return this.#led?.stopsCommands === true;
  }

  /** Sets the one listener that is called when `stopsCommands` may have changed. */
  onAdmission(listener: () => void): void {
    this.#onAdmission = listener;
  }

  notifyCommitted(position: number): void {
    this.#committedPosition = Math.max(this.#committedPosition, position);
    this.#led?.notifyCommitted(this.#committedPosition);
    if (this.#committedPosition - this.#notifiedPosition >= MAX_DELAYED_RECORDS) return this.notifyOwn();
    this.#ownDelay ??= this.#options.runtime.after(OWN_EXPORT_DELAY_MS, () => this.notifyOwn());
  }

  /** Notifies the exporters that run on every replica, such as the read model, of all commits without the usual delay. */
  notifyOwn(): void {
    this.#ownDelay?.cancel();
    this.#ownDelay = undefined;
    this.#notifiedPosition = this.#committedPosition;
    this.#own?.notifyCommitted(this.#committedPosition);
  }

  /** The position up to which the leader's exporters allow compaction; -1 while they are closed. */
  get sharedPosition(): number {
    return this.#led?.lowestPosition() ?? -1;
  }

  /**
   * The log position up to which the log may be compacted without affecting this replica's own exporters, such as the read model.
   * It is -1 while those exporters are closed.
   */
  get ownPosition(): number {
    return this.#own?.lowestPosition() ?? -1;
  }

  /** Returns the position that the read model has reached, or undefined while it is absent, paused or cannot be written. */
  historyPosition(): number | undefined {
    return this.#own?.historyPosition();
  }

  get isHistoryFailing(): boolean {
    return this.#own?.isHistoryFailing === true;
  }

  get pauses(): Pauses {
    return this.#phase === 'EXPORTING' ? {} : { exportingPause: this.#phase };
  }

  status(): Status {
    const own = this.#own?.status();
    const led = this.#led?.status();
    if (own === undefined || led === undefined) return own ?? led ?? NOTHING;
    // The phase normally comes from the leader's exporters. If there are none, their phase is CLOSED, so the phase of the
    // exporters that run on every replica is reported instead.
    const { phase } = led.exporters.length === 0 ? own : led;
    return {
      ...led,
      phase,
      exporters: [...led.exporters, ...own.exporters],
      // Only a failure of the exporters that run on every replica is reported here, because they write the read model and
      // searches depend on it. Each of the leader's exporters reports its own failure.
      failure: own.failure,
    };
  }

  operate(kind: ExportingOperation['kind']): Promise<void> {
    return this.#inTurn(async () => {
      const { directory } = this.#options;
      // The exporting phase (paused or not) is saved to a file here rather than by the exporters. They may all be closed at this
      // moment, because the read model is being replaced, and they read the file when they reopen.
      if (directory !== undefined) await writePauseFile(directory, PHASE_AFTER[kind]);
      this.#phase = PHASE_AFTER[kind];
      for (const director of [this.#own, this.#led]) await director?.operate(kind);
    });
  }

  setDiskFull(isFull: boolean): void {
    this.#isDiskFull = isFull;
    this.#led?.setDiskFull(isFull);
  }

  /**
   * Applies an operation to one of the leader's exporters. A consent is sent to all replicas, and followers ignore it.
   * @throws when this replica does not lead, or the exporter is blocked, paused or stopped
   */
  async operateExporter(operation: ExporterOperation): Promise<void> {
    if (!this.#isLeader && isConsent(operation)) return;
    if (this.#led === undefined) throw new Error('The leader of the partition is changing; try again.');
    await this.#led.operateExporter(operation);
  }

  async metrics(): Promise<readonly object[]> {
    const metrics = await Promise.all(
      [this.#own, this.#led].map((director) => director?.metrics() ?? Promise.resolve([])),
    );
    return metrics.flat();
  }

  async close(): Promise<void> {
    this.leads(false);
    await this.#change;
    this.notifyOwn();
    await this.#own?.close();
  }

  #inTurn(work: () => Promise<void>): Promise<void> {
    const done = this.#change.then(async () => {
      invariant(!this.#isChanging, 'Changes of the exporters must run one at a time');
      this.#isChanging = true;
      await work().finally(() => (this.#isChanging = false));
    });
    this.#change = done.catch(async (error: unknown) => {
      // After a broken invariant, the log is closed, so that the replica can neither write nor follow. The caller reports the
      // error.
      if (error instanceof InvariantError) await this.#options.log.close();
    });
    return done;
  }

  async #changeRole(): Promise<void> {
    if (this.#isLeader === (this.#led !== undefined)) return;
    if (this.#isLeader) {
      this.#led = await this.#startLed();
      this.#led?.onCommandsStopped(() => this.#onAdmission());
      this.#led?.setDiskFull(this.#isDiskFull);
      this.notifyCommitted(this.#committedPosition);
    } else {
      await this.#led?.close();
      this.#led = undefined;
    }
    this.#onAdmission();
  }

  /** Retries, because after the loss of a machine the stream with the shared positions may still be electing its leader. */
  async #startLed(): Promise<ExporterDirector | undefined> {
    const { runtime, sharedPositions } = this.#options;
    let quietSinceMs = runtime.monotonicMs();
    while (this.#isLeader) {
      try {
        return await this.#start(false, sharedPositions);
      } catch (error) {
        if (error instanceof ExporterLoadError || error instanceof InvariantError) throw error;
        const isLasting = runtime.monotonicMs() - quietSinceMs >= EXPORTERS_ERROR_MS;
        if (isLasting) quietSinceMs = runtime.monotonicMs();
        this.#failed(error, isLasting ? 'error' : 'debug');
      }
      await new Promise<void>((resolve) => runtime.after(EXPORTERS_RETRY_MS, resolve));
    }
    return undefined;
  }

  async #start(
    isForEachReplica: boolean,
    positions: PositionStore,
    passedPosition?: number,
  ): Promise<ExporterDirector> {
    invariant((isForEachReplica ? this.#own : this.#led) === undefined, 'Exporters must not be open twice');
    const { log, settings, directory, logger, runtime } = this.#options;
    const { partitionId } = log;
    // The position of the oldest log record, from which a new exporter's lag is measured. Reading it once is enough: it changes
    // only through compaction, and by then the exporter has stored a position of its own.
    const extent = { firstPosition: (await log.find('start')).position + 1, fill: 0 };
    const director = await ExporterDirector.open({
      partitionId,
      log: {
        kind: 'shared',
        openSource: followedRecords(log, passedPosition),
        positions,
        partitionDirectory: directory,
        // An uncaught error in a user's exporter must not end the process, because it would then crash each new leader in turn.
        // The exporters that run on every replica are built in, and need no such protection.
        confinesErrors: !isForEachReplica,
      },
      exporters: this.#specs(isForEachReplica),
      settings: isForEachReplica ? { ...settings, forgetsMissing: true } : settings,
      timing: isForEachReplica ? { storePositionsIntervalMs: OWN_POSITIONS_PERIOD_MS } : {},
      committedPosition: this.#committedPosition,
      extent: () => extent,
      logger,
      runtime,
    });
    watchExporters(director, partitionId, logger, runtime);
    return director;
  }

  #specs(isForEachReplica: boolean): readonly ExporterSpec[] {
    return this.#options.exporters.filter(
      ({ runsOnEachReplica = false }) => runsOnEachReplica === isForEachReplica,
    );
  }

  #failed(error: unknown, level: 'debug' | 'error' = 'error'): void {
    const { log, logger } = this.#options;
    const { partitionId } = log;
    logger[level](
      { error, partitionId },
      `The exporters of partition ${partitionId} do not start: ${String(error)}`,
    );
  }
}

const NOTHING: Status = {
  phase: 'CLOSED',
  exporters: [],
  exported: {},
  skipped: {},
  storeFailure: undefined,
  failure: undefined,
};
