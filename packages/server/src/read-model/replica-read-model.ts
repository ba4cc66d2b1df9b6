/**
 * The read model of one replica. If it is damaged, new or has a gap in its history, it is replaced with a copy from another
 * replica (ADR 49, ADR 165). The engine never waits for this.
 * Invariants:
 * 1. A damaged, new or incomplete read model answers no query until the other replicas have been asked for a better one.
 * 2. A joining replica is caught up only once it has copied the most complete read model; replaying the log is not enough.
 * 3. A gap is filled from the engine's state only if no other replica has supplied its read model when asked.
 */
import {
  type BrokerLogger,
  type ExporterSpec,
  InsufficientSpaceError,
  type PartitionPort,
} from '@grevy/broker';
import type { Runtime, Timer } from '@grevy/protocol';
import { afterAligned } from '@grevy/runtime';
import {
  missingHistoryOf,
  ReadModelUnavailableError,
  replaceReadModel,
  type MissingHistory,
  type Progress,
  type ReadModel,
  type ReadModelImage,
  type StartedReadModel,
} from '@grevy/read-model';
import type { OfferedReadModel } from '../cluster/read-model-copies.js';
import { fileBytes } from '../file-bytes.js';
import {
  OTHER_BROKERS_PAUSE_MS,
  OTHER_BROKERS_WAIT_MS,
  READ_MODEL_CATCH_UP_TIMEOUT_MS,
  READ_MODEL_CHECK_PERIOD_MS,
  READ_MODEL_NO_SPACE_RETRY_MS,
  READ_MODEL_RETRY_MS,
} from '../limits.js';
import { formatMissingHistory, MISSING_HISTORY_ADVICE } from './missing-history-text.js';
import { compareCompleteness, completenessOf, type Offer, type OtherReplicas } from './other-replicas.js';
import { writeFailure } from './write-failure.js';

export interface ReplicaReadModelOptions {
  readonly partitionId: number;
  /** Starts the read model that is in the replica's directory at that moment. */
  readonly startFile: () => Promise<StartedReadModel>;
  readonly others: Pick<OtherReplicas, 'offers' | 'fetch'>;
  /** Whether the configuration of the cluster lists the replica as joining. */
  readonly isJoining: () => boolean;
  readonly runtime: Runtime;
  readonly logger: BrokerLogger;
  /** A signal that aborts if the server is stopped before its start has finished. */
  readonly stopped: AbortSignal | undefined;
}

export class ReplicaReadModel {
  /** The read model's exporter. It keeps its ID when the file is replaced, because the partition was opened with that ID. */
  readonly exporter: ExporterSpec;
  readonly #closed = new AbortController();
  readonly #ended: AbortSignal;
  #started: StartedReadModel;
  #partition: PartitionPort | undefined;
  /**
   * Whether the read model started from an empty file. Replaying the log then cannot restore the data that a stored read model
   * may have although its log lacks it.
   */
  #isNew: boolean;
  /**
   * The time at which the last accepted gap in the history ends. A gap is accepted when no other replica has a more complete read
   * model.
   */
  #acceptedSinceMs = 0;
  #isSuspended = false;
  /** The phase of a joining replica: it copies a read model, then follows the log from that copy, and is finally caught up. */
  #joining: 'copying' | 'following' | 'caught-up' = 'copying';
  /** Whether the read model has reached the end of the log since this replica became the leader. */
  #isLevelLeader = false;
  #repairing: Promise<void> = Promise.resolve();
  #nextAttemptMs = 0;
  /** The failure message if the disk had no space for the last fetch. */
  #spaceFailure: string | undefined;
  #timer: Timer | undefined;

  constructor(
    private readonly options: ReplicaReadModelOptions,
    started: StartedReadModel,
  ) {
    const { partitionId, stopped } = options;
    this.#started = started;
    this.#ended = AbortSignal.any([this.#closed.signal, ...(stopped === undefined ? [] : [stopped])]);
    this.#isNew = this.progress.position === 0;
    this.exporter = { ...started.exporter, partitionId, runsOnEachReplica: true };
  }

  /** The current file of the read model, which a repair replaces. */
  get file(): StartedReadModel {
    return this.#started;
  }

  get progress(): Progress {
    return this.#started.progressOf(this.options.partitionId);
  }

  /** The reason why the read model cannot serve queries at present, or undefined if it can. */
  get failure(): string | undefined {
    const name = `The read model of partition ${this.options.partitionId}`;
    if (this.#spaceFailure !== undefined && (this.#needsCopy || this.#mayBeIncomplete))
      return this.#spaceFailure;
    if (this.#isSuspended || this.#needsCopy) return `${name} is being fetched from another broker.`;
    if (this.#mayBeIncomplete)
      return `${name} may be incomplete; the other replicas are being asked for theirs.`;
    return this.#started.failure() ?? (this.#isExporterStopped ? `${name} is not being written.` : undefined);
  }

  /** The history that the read model lacks. It is reported only after the other replicas have been asked for it. */
  get missingHistory(): readonly MissingHistory[] {
    return this.#mayBeIncomplete || this.#needsCopy ? [] : missingHistoryOf([this.progress]);
  }

  get isJoining(): boolean {
    return this.options.isJoining();
  }

  /** Whether this replica's read model works and is complete enough for the replica to replace another one. */
  get isCaughtUp(): boolean {
    return this.failure === undefined && (this.#joining === 'caught-up' || !this.isJoining);
  }

  /** Starts to monitor the read model. If it needs a repair, the promise resolves after the first attempt to repair it. */
  async start(partition: PartitionPort): Promise<void> {
    this.#partition = partition;
    this.#watchWriting();
    await this.#check();
  }

  /** Resolves when the repair that is under way has ended. */
  repaired(): Promise<void> {
    return this.#repairing;
  }

  /**
   * Returns the read model for a query, once it has caught up with the log.
   * @throws {ReadModelUnavailableError} when another replica has to answer
   */
  async forQueries(): Promise<ReadModel> {
    const { failure } = this;
    if (failure === undefined && !this.isCaughtUp) throw this.#catchingUpError();
    if (failure !== undefined) throw new ReadModelUnavailableError(failure);
    const { readModel } = this.#started;
    if (await this.#hasCaughtUp(readModel)) return readModel;
    throw this.#catchingUpError();
  }

  /**
   * Describes this read model to a replica that looks for a better one.
   * @throws {ReadModelUnavailableError} if this one needs a repair itself
   */
  offer(): OfferedReadModel {
    const isUsable =
      !this.#isSuspended &&
      !this.#isNew &&
      !this.#needsCopy &&
      !this.#isExporterStopped &&
      !this.#started.isDamaged();
    if (isUsable) return { ...this.progress, byteLength: fileBytes(this.#started.file) };
    throw new ReadModelUnavailableError('The read model is being repaired.');
  }

  /**
   * Opens a point-in-time view of the read model's file, from which another replica can copy it.
   * @throws {ReadModelUnavailableError} if this read model needs a repair itself
   */
  async openImage(): Promise<ReadModelImage> {
    this.offer();
    return this.#started.openImage();
  }

  async acceptLoss(): Promise<void> {
    // This waits for a running repair, which may be about to replace the file.
    await this.#repairing;
    await this.#started.acceptLoss(this.options.partitionId);
  }

  /** Stops the repairs. A repair sends operations to the partition, so this must be called before the partition closes. */
  async stopRepairs(): Promise<void> {
    this.#closed.abort();
    this.#timer?.cancel();
    await this.#repairing;
  }

  /** Closes the read model. The partition must be closed first. */
  close(): Promise<void> {
    return this.#started.close();
  }

  get #completeSinceMs(): number {
    return this.progress.completeSinceMs ?? 0;
  }

  get #needsCopy(): boolean {
    return this.#joining === 'copying' && this.isJoining;
  }

  get #mayBeIncomplete(): boolean {
    // `completeSinceMs` is 0 if the history has no gap. That case is excluded first, because a purge resets the field to 0. The
    // field may then differ from `#acceptedSinceMs` although no history is missing.
    return this.#isNew || (this.#completeSinceMs > 0 && this.#completeSinceMs !== this.#acceptedSinceMs);
  }

  get #isBroken(): boolean {
    return this.#isSuspended || this.#isExporterStopped || this.#started.isDamaged();
  }

  /**
   * Whether the exporter has failed, was given up, or could not be opened. A blocked exporter does not count, because it retries
   * by itself.
   */
  get #isExporterStopped(): boolean {
    const status = this.#partition?.status.exporting.exporters.find(({ id }) => id === this.exporter.id);
    return status === undefined || status.failure !== undefined || status.isGivenUp === true;
  }

  #catchingUpError(): ReadModelUnavailableError {
    return new ReadModelUnavailableError(
      `The read model of partition ${this.options.partitionId} is catching up with the log.`,
    );
  }

  #watchWriting(): void {
    this.#started.watchWriting(() => this.#partition && writeFailure([this.#partition], this.exporter.id));
  }

  /**
   * Resolves to whether the read model has reached the end of the log. After a start or a repair, it may have much of the log to
   * read.
   */
  async #hasCaughtUp(readModel: ReadModel): Promise<boolean> {
    const partition = this.#partition;
    if (partition === undefined) return true;
    const { status } = partition;
    if (status.exporting.phase === 'PAUSED') return true;
    if (status.isFollower === true) {
      const fetching = partition.operate({ kind: 'update-replica-exporters' });
      if ((await Promise.allSettled([fetching]))[0].status === 'rejected') return false;
    } else if (this.#isLevelLeader) return true;
    // The status is read again, because on a follower the operation `update-replica-exporters` may have advanced the confirmed
    // log position.
    const position = partition.status.confirmedPosition;
    const isLevel = await readModel.reached(
      this.options.partitionId,
      position,
      READ_MODEL_CATCH_UP_TIMEOUT_MS,
    );
    if (isLevel && status.isFollower !== true) this.#isLevelLeader = true;
    return isLevel;
  }

  async #check(): Promise<void> {
    const { runtime, logger, partitionId, isJoining } = this.options;
    // A follower's read model may fall far behind the log, because back-pressure does not wait for it. Clearing `#isLevelLeader`
    // makes the read model catch up again when this replica next becomes the leader.
    if (this.#partition?.status.isFollower === true) this.#isLevelLeader = false;
    // A replica with a gap in its history keeps asking the other replicas for their read models. One that was down may return
    // with the complete history.
    const isWhole = !this.#isNew && this.#completeSinceMs === 0;
    const needsRepair = !isWhole || this.#isBroken;
    if ((needsRepair || isJoining()) && runtime.monotonicMs() >= this.#nextAttemptMs) {
      this.#spaceFailure = undefined;
      this.#repairing = (isJoining() ? this.#join() : this.#repair()).catch((error: unknown) => {
        if (this.#ended.aborted) return;
        logger.warn(
          { error, partitionId },
          `The read model of partition ${partitionId} could not be repaired; this is retried: ${String(error)}`,
        );
      });
      await this.#repairing;
      if (this.failure !== undefined || (this.#completeSinceMs > 0 && !isJoining())) {
        const pauseMs = this.#spaceFailure === undefined ? READ_MODEL_RETRY_MS : READ_MODEL_NO_SPACE_RETRY_MS;
        this.#nextAttemptMs = runtime.monotonicMs() + pauseMs;
      }
    }
    if (!this.#ended.aborted)
      this.#timer = afterAligned(runtime, READ_MODEL_CHECK_PERIOD_MS, () => void this.#check());
  }

  async #join(): Promise<void> {
    if (this.#mayBeIncomplete || this.#isBroken) this.#joining = 'copying';
    if (this.#joining === 'copying') await this.#copyMostComplete();
    this.#joining = (await this.#hasCaughtUp(this.#started.readModel)) ? 'caught-up' : 'following';
  }

  /**
   * Replaces the read model with the most complete one of the other replicas.
   * @throws if the copy has to be retried
   */
  async #copyMostComplete(): Promise<void> {
    const { offers, isFinal } = await this.options.others.offers();
    const [first] = offers;
    const bestSinceMs = first?.completeSinceMs;
    if (bestSinceMs !== 0 && !isFinal)
      throw new Error('A replica that may have the complete history does not offer it.');
    const best = offers.filter((offer) => first !== undefined && compareCompleteness(offer, first) === 0);
    if (best.length > 0 || this.#isBroken) {
      const fetched = await this.#replace(best);
      if (best.length > 0 && fetched === undefined) throw new Error('No copy has arrived.');
      if (this.#completeSinceMs > (bestSinceMs ?? Infinity))
        throw new Error('The log does not go back to the copy.');
    }
    this.#accept();
    this.#joining = 'following';
  }

  async #repair(): Promise<void> {
    // This method may wait twice for other replicas to offer their read models. Both waits share one deadline, so that a replica
    // that is down delays the repair only once.
    const untilMs = this.options.runtime.monotonicMs() + OTHER_BROKERS_WAIT_MS;
    const offers = await this.#betterOffers(untilMs);
    if (offers.length > 0 || this.#started.isDamaged() || this.#isSuspended) await this.#replace(offers);
    else if (this.#isExporterStopped)
      await this.#partition?.operate({ kind: 'resume-replica-exporters', defersGap: !this.#mayBeIncomplete });
    else return this.#accept();
    // The read model may be incomplete even after the steps above. Reopening its exporter may have revealed a gap in the history,
    // and a file that was fetched from another replica may have a gap too.
    if (this.#isExporterStopped || !this.#mayBeIncomplete) return;
    if ((await this.#betterOffers(untilMs)).length === 0) this.#accept();
  }

  #accept(): void {
    const { logger, partitionId } = this.options;
    const isNews = this.#completeSinceMs !== this.#acceptedSinceMs;
    for (const missing of isNews ? missingHistoryOf([this.progress]) : []) {
      logger.warn(
        { ...missing },
        `No replica that is reachable has the complete history of partition ${partitionId}. ${formatMissingHistory(missing)} ${MISSING_HISTORY_ADVICE}`,
      );
    }
    this.#isNew = false;
    this.#acceptedSinceMs = this.#completeSinceMs;
  }

  /**
   * Asks the other replicas for their read models, and returns the offers that are better than this one. If there are none, and
   * this read model is damaged or has a new gap, it waits until `untilMs` for the replicas that have not answered.
   */
  async #betterOffers(untilMs: number): Promise<readonly Offer[]> {
    const { others, runtime } = this.options;
    for (;;) {
      this.#ended.throwIfAborted();
      const { offers, haveAllAnswered } = await others.offers();
      const better = offers.filter((offer) => this.#isBetter(offer));
      const isAtStake = this.#started.isDamaged() || this.#completeSinceMs > this.#acceptedSinceMs;
      if (better.length > 0 || haveAllAnswered || !isAtStake || runtime.monotonicMs() >= untilMs)
        return better;
      await new Promise<void>((resolve) => runtime.after(OTHER_BROKERS_PAUSE_MS, resolve));
    }
  }

  #isBetter(offer: Offer): boolean {
    if (this.#started.isDamaged()) return true;
    const order = compareCompleteness(offer, completenessOf(this.progress));
    return this.#isNew ? order <= 0 : order < 0;
  }

  /**
   * Replaces the read model's file with one that another replica offers. The exporter is suspended meanwhile, so the log keeps
   * the records that the fetched file has yet to process.
   * @returns the offer that was fetched
   */
  async #replace(offers: readonly Offer[]): Promise<Offer | undefined> {
    const { startFile, runtime } = this.options;
    const { file } = this.#started;
    const arriving = `${file}.arriving`;
    this.#isSuspended = true;
    await this.#partition?.operate({ kind: 'suspend-replica-exporters' });
    const fetched = await this.#fetchFirst(offers, arriving);
    await this.#started.close();
    if (fetched !== undefined) {
      // If the fetched file has a gap in its history too, the replaced file is kept, because it may contain that missing history.
      replaceReadModel(file, arriving, { keepsReplaced: fetched.completeSinceMs > 0, nowMs: runtime.now() });
    }
    this.#started = await startFile();
    this.#isNew = fetched === undefined && (this.#isNew || this.progress.position === 0);
    this.#isLevelLeader = false;
    this.#watchWriting();
    await this.#partition?.operate({ kind: 'resume-replica-exporters' });
    this.#isSuspended = false;
    return fetched;
  }

  /** Tries in order to download the read models that other replicas offer, and returns the first offer that succeeded. */
  async #fetchFirst(offers: readonly Offer[], target: string): Promise<Offer | undefined> {
    const { others, logger, partitionId } = this.options;
    for (const offer of offers) {
      const { nodeId } = offer;
      try {
        await others.fetch(offer, target, this.#ended);
        logger.info(
          { partitionId, nodeId },
          `The history of partition ${partitionId} was fetched from another broker`,
        );
        return offer;
      } catch (error) {
        if (error instanceof InsufficientSpaceError) this.#spaceFailure = error.message;
        this.#ended.throwIfAborted();
        logger.warn(
          { partitionId, nodeId },
          `The history of partition ${partitionId} could not be fetched from broker ${nodeId}: ${String(error)}`,
        );
      }
    }
    return undefined;
  }
}
