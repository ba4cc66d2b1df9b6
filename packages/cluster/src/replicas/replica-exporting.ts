/**
 * The exporters of a replica. Most run where the partition is led, and begin where those of the leader before have stopped;
 * some belong to a machine and follow the log on each replica.
 *
 * Invariant: changes of the role, pauses and openings happen one after the other; the last role counts.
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
import type { ExportingOperation } from '@grevy/management';
import type { Runtime, Timer } from '@grevy/protocol';
import type { BrokerLogger } from '@grevy/broker';
import {
  EXPORTERS_RETRY_MS,
  FOLLOWER_EXPORT_DELAY_MS,
  LEADER_EXPORT_DELAY_MS,
  MAX_DELAYED_RECORDS,
} from '../limits.js';
import type { Pauses } from '../roles/node-heartbeat.js';

export interface ReplicaExportingOptions {
  readonly log: PartitionLog;
  readonly exporters: readonly ExporterSpec[];
  readonly settings: PartitionSettings['exporting'];
  /** Of the exporters that run where the partition is led; all replicas share them. */
  readonly sharedPositions: PositionStore;
  /** Of those that run on each replica. */
  readonly ownPositions: PositionStore;
  /** Of the partition on this machine: it keeps a pause over restarts and changes of the role. */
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
  #change: Promise<void> = Promise.resolve();
  #committedPosition = 0;
  /** The exporters of this machine know of the commits up to here. */
  #notifiedPosition = 0;
  /** Set while the exporters of this machine have not been notified of a commit. */
  #ownDelay: Timer | undefined;
  #onAdmission: () => void = () => undefined;

  constructor(options: ReplicaExportingOptions) {
    this.#options = options;
  }

  /** @throws {ExporterLoadError} when one of those that run where the partition is led could not start */
  validate(): Promise<void> {
    const { log, runtime } = this.#options;
    return validateExporters(this.#specs(false), log.partitionId, runtime);
  }

  /**
   * Opens those of this machine, again if they are open: their log was compacted before they had read it.
   * @param fillGap gives them what they have missed; resolves to `passedPosition` of `followedRecords`, or to undefined if
   * it cannot do so yet: they stay closed then
   * @throws when one of them cannot be opened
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

  /** Closes those of this machine until `resume`, which gives them the log from its beginning. */
  suspend(): Promise<void> {
    this.#isSuspended = true;
    return this.#inTurn(async () => {
      await this.#own?.close();
      this.#own = undefined;
      await this.#options.ownPositions.save(new Map());
    });
  }

  /** As `open`. */
  resume(fillGap: () => Promise<number | undefined>): Promise<void> {
    this.#isSuspended = false;
    return this.open(fillGap);
  }

  /** Whether this replica leads from now on. */
  leads(isLeader: boolean): void {
    this.#isLeader = isLeader;
    this.notifyOwn();
    this.#inTurn(() => this.#changeRole()).catch((error: unknown) => this.#failed(error));
  }

  /** Whether an exporter is so far behind that commands must wait for it. */
  get stopsCommands(): boolean {
    return this.#led?.stopsCommands === true;
  }

  /** Calls back when `stopsCommands` may have changed; there is one listener. */
  onAdmission(listener: () => void): void {
    this.#onAdmission = listener;
  }

  notifyCommitted(position: number): void {
    this.#committedPosition = Math.max(this.#committedPosition, position);
    this.#led?.notifyCommitted(this.#committedPosition);
    if (this.#committedPosition - this.#notifiedPosition >= MAX_DELAYED_RECORDS) return this.notifyOwn();
    const delayMs = this.#isLeader ? LEADER_EXPORT_DELAY_MS : FOLLOWER_EXPORT_DELAY_MS;
    this.#ownDelay ??= this.#options.runtime.after(delayMs, () => this.notifyOwn());
  }

  /** Tells the exporters of this machine of all commits, without a delay. */
  notifyOwn(): void {
    this.#ownDelay?.cancel();
    this.#ownDelay = undefined;
    this.#notifiedPosition = this.#committedPosition;
    this.#own?.notifyCommitted(this.#committedPosition);
  }

  /** The log may go up to here for those that run where the partition is led; -1 where it is not. */
  get sharedPosition(): number {
    return this.#led?.lowestPosition() ?? -1;
  }

  /** The same for those of this machine. */
  get ownPosition(): number {
    return this.#own?.lowestPosition() ?? -1;
  }

  get pauses(): Pauses {
    return this.#phase === 'EXPORTING' ? {} : { exportingPause: this.#phase };
  }

  status(): Status {
    const own = this.#own?.status();
    const led = this.#led?.status();
    if (own === undefined || led === undefined) return own ?? led ?? NOTHING;
    // A director without exporters is closed, which says nothing about those of the other one.
    const { phase } = led.exporters.length === 0 ? own : led;
    return {
      ...led,
      phase,
      exporters: [...led.exporters, ...own.exporters],
      failure: led.failure ?? own.failure,
    };
  }

  operate(kind: ExportingOperation['kind']): Promise<void> {
    return this.#inTurn(async () => {
      const { directory } = this.#options;
      // No director is open on a follower whose read model is being replaced, and the next one has to find the pause.
      if (directory !== undefined) await writePauseFile(directory, PHASE_AFTER[kind]);
      this.#phase = PHASE_AFTER[kind];
      for (const director of [this.#own, this.#led]) await director?.operate(kind);
    });
  }

  /** @throws when this replica does not lead, or its exporter gets no further */
  async retryRefused(exporterId: string, lines: readonly string[]): Promise<void> {
    if (this.#led === undefined) throw new Error('The leader of the partition is changing; try again.');
    await this.#led.retryRefused(exporterId, lines);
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
    const done = this.#change.then(work);
    this.#change = done.catch(() => undefined);
    return done;
  }

  async #changeRole(): Promise<void> {
    if (this.#isLeader === (this.#led !== undefined)) return;
    if (this.#isLeader) {
      this.#led = await this.#startLed();
      this.#led?.onCommandsStopped(() => this.#onAdmission());
      this.notifyCommitted(this.#committedPosition);
    } else {
      await this.#led?.close();
      this.#led = undefined;
    }
    this.#onAdmission();
  }

  /** When a machine was lost, the positions that are shared may be without a leader for longer than the partition. */
  async #startLed(): Promise<ExporterDirector | undefined> {
    const { runtime, sharedPositions } = this.#options;
    while (this.#isLeader) {
      try {
        return await this.#start(false, sharedPositions);
      } catch (error) {
        if (error instanceof ExporterLoadError) throw error;
        this.#failed(error);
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
    const { log, settings, directory, logger, runtime } = this.#options;
    const { partitionId } = log;
    // An exporter that is new here does not lag by what is gone. Later on, only what it has had is compacted.
    const extent = { firstPosition: (await log.find('start')).position + 1, fill: 0 };
    const director = await ExporterDirector.open({
      partitionId,
      log: {
        kind: 'shared',
        openSource: followedRecords(log, passedPosition),
        positions,
        partitionDirectory: directory,
        // Else the mistake of a user's exporter would end each broker that leads next. Those of a replica are our own.
        confinesErrors: !isForEachReplica,
      },
      exporters: this.#specs(isForEachReplica),
      settings,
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

  #failed(error: unknown): void {
    const { log, logger } = this.#options;
    const { partitionId } = log;
    logger.error(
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
