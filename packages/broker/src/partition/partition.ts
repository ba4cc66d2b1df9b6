/**
 * The leader of a partition, as the I/O shell around its pure core (core/partition-core.ts). It appends the core's batches to the log,
 * responds to requests, takes checkpoints, and schedules the core's turns.
 *
 * Invariants:
 *  1. Nothing is answered, pushed or sent before the log has confirmed the batch that it belongs to. Only the hint that jobs are
 *     available may leave earlier, since the activation that follows it is behind that batch on the log (ADR 28).
 *  2. After a failed append, an unreadable state or a broken invariant, the partition processes nothing more and fails all
 *     open requests. The process and its other partitions keep running.
 */
import type {
  CheckpointStatus,
  FlowControlStatus,
  PartitionHealth,
  ProcessingPhase,
} from '@grevy/management';
import {
  type Engine,
  type DueCommand,
  type EngineEnvironment,
  type PostCommitTask,
  type RequestId,
  type StateSettings,
} from '@grevy/engine';
import { LogError, type LeaderInfo, type LogCursor, type PartitionLog } from '@grevy/log';
import {
  clockTimeMs,
  type CommandRequest,
  type Key,
  type Runtime,
  type Timer,
  type ValueType,
} from '@grevy/protocol';
import type { Checkpoints } from '@grevy/store';
import type { Moment } from '../core/moment.js';
import type { CoreSettings, PartitionCore } from '../core/partition-core.js';
import type { TurnResult } from '../core/turn.js';
import { APPENDS_IN_FLIGHT, MAX_DUE_DATE_WAIT_MS } from '../limits.js';
import { CheckpointSchedule, type CheckpointSettings } from './checkpoint-schedule.js';
import type { ColdEntities } from './cold-entities.js';
import { CommitPipeline } from './commit-pipeline.js';
import { DeploymentCatchUp } from './deployment-catch-up.js';
import { DistributionWait } from './distribution-wait.js';
import { OutdatedDefinitionScan } from './outdated-definition-scan.js';
import { newPartitionEngine } from './partition-engine.js';
import type { PartitionListener } from './partition-listener.js';
import type { LoopStatus } from './loop-status.js';
import { recover, type Recovered } from './recovery.js';
import { WaitingRequests, type Respond } from './waiting-requests.js';

export interface PartitionOptions {
  readonly environment: EngineEnvironment;
  readonly log: PartitionLog;
  /** Where the log ends, if it is known: a clean restart then reads nothing of it. */
  readonly logEnd?: LogCursor | undefined;
  readonly leader: LeaderInfo;
  /** Without checkpoints, the state is only in memory, the log is never compacted, and a restart replays the whole log. */
  readonly checkpoints: Checkpoints | undefined;
  readonly runtime: Runtime;
  readonly listener: PartitionListener;
  readonly processing?: CoreSettings | undefined;
  readonly state?: StateSettings | undefined;
  readonly checkpointing?: CheckpointSettings | undefined;
  /** Bytes of records after which a checkpoint is due; no limit by default. */
  readonly bytesPerCheckpoint?: number | undefined;
  /** Whether the partition starts paused. */
  readonly isPaused?: boolean;
  /** Lowest position that an exporter still needs; records below may be compacted. */
  lowestExportedPosition(): number;
}

export class Partition {
  readonly #requests = new WaitingRequests();
  readonly #distributionWait: DistributionWait;
  readonly #catchUp: DeploymentCatchUp;
  /** Requests that have had to wait for the catch-up. Their ids are negative, because the core numbers requests in log order. */
  readonly #heldRequests = new WaitingRequests();
  #lastHeldId: RequestId = 0;
  readonly #pipeline: CommitPipeline;
  readonly #checkpoints: CheckpointSchedule | undefined;
  #definitionScan: OutdatedDefinitionScan | undefined;
  #isDead = false;
  #failure: unknown;
  #isTurnScheduled = false;
  /** Whether the last turn ended before it had processed all commands. */
  #hasBacklog = false;
  /** Resolves `drain`. */
  #onDone: (() => void) | undefined;
  /** Wakes the core when something is due. */
  #alarm: { readonly atMonotonicMs: number; readonly timer: Timer } | undefined;
  #triedAppends = 0;
  #deferredAppends = 0;
  #isAppendDeferred = false;
  /** The last turn whose jobs were announced before the log had confirmed it. */
  #announcedEarly: TurnResult | undefined;

  /** Recovers the state and starts processing. @throws when the log or the checkpoint is damaged. */
  static async open(options: PartitionOptions): Promise<Partition> {
    const { engine, coldEntities } = newPartitionEngine(options);
    return Partition.lead(options, coldEntities, await recover(engine, options));
  }

  /** Starts processing. The state must reflect the whole log. */
  static lead(
    options: PartitionOptions,
    coldEntities: ColdEntities | undefined,
    recovered: Recovered,
  ): Partition {
    const core = recovered.replay.becomeLeader(
      options.processing ?? {},
      momentOf(options.runtime, recovered.replay.engine),
    );
    if (options.isPaused === true) core.pause();
    const partition = new Partition(options, core, coldEntities, recovered);
    options.listener.recovered(recovered);
    const warn = options.listener.outdatedDefinitionsFound;
    // All partitions have the same definitions.
    if (core.partitionId === 1 && warn !== undefined) {
      partition.#definitionScan = new OutdatedDefinitionScan(core.engine.state, options.runtime, warn);
    }
    partition.#wake();
    return partition;
  }

  private constructor(
    private readonly options: PartitionOptions,
    private readonly core: PartitionCore,
    private readonly coldEntities: ColdEntities | undefined,
    { writer, checkpoint, checkpointTaken }: Recovered,
  ) {
    const { runtime, checkpoints } = options;
    this.#distributionWait = new DistributionWait(core.engine.state, runtime, {
      respond: (response, position) => this.#requests.answer(response, position),
      timedOut: (receiverId) => options.listener.distributionTimedOut?.(receiverId),
      interrupted: () => options.listener.distributionInterrupted?.(),
      failed: (error) => this.#fail(error),
    });
    this.#catchUp = new DeploymentCatchUp(core, runtime, {
      send: (probe) => options.listener.sendCommand(probe),
      timedOut: () => options.listener.catchUpTimedOut?.(),
    });
    this.#pipeline = new CommitPipeline(writer, core.lastPosition, APPENDS_IN_FLIGHT, runtime, {
      confirmed: (position, commitMs) => {
        this.#release(position, commitMs);
        this.#wake();
      },
      failed: (error) => this.#fail(error),
    });
    if (checkpoints !== undefined) {
      // A failed turn may have left changes in the state that are on no log, so no checkpoint may store that state.
      const whenConfirmed = async (position: number): Promise<void> => {
        if (this.#failure !== undefined) throw this.#failure;
        await this.#pipeline.whenConfirmed(position);
      };
      this.#checkpoints = new CheckpointSchedule(
        { ...options, checkpoints, core, whenConfirmed, onViolation: (error) => this.#fail(error) },
        checkpoint,
        checkpointTaken,
      );
    }
  }

  get engine(): Engine {
    return this.core.engine;
  }

  get partitionId(): number {
    return this.core.partitionId;
  }

  get health(): PartitionHealth {
    if (this.#isDead) return 'DEAD';
    return this.core.hasDiskSpace ? 'HEALTHY' : 'UNHEALTHY';
  }

  get phase(): ProcessingPhase {
    if (this.#isDead) return 'FAILED';
    return this.core.isPaused || !this.core.hasDiskSpace ? 'PAUSED' : 'PROCESSING';
  }

  get flowControl(): FlowControlStatus {
    return this.core.flowControl;
  }

  /** The newest checkpoint, undefined before the first one. */
  get checkpointStatus(): CheckpointStatus | undefined {
    return this.#checkpoints?.newest;
  }

  get confirmedPosition(): number {
    return this.#pipeline.confirmedPosition;
  }

  get isCommitOverdue(): boolean {
    return this.#pipeline.isOverdue;
  }

  /** Counters for the metrics. */
  get loopStatus(): LoopStatus {
    return {
      appendedPosition: this.#pipeline.appendedPosition,
      triedAppends: this.#triedAppends,
      deferredAppends: this.#deferredAppends,
      appendsInFlight: this.#pipeline.inFlight,
      incomingCommands: this.core.incomingCommands,
      scheduledCommands: this.core.scheduledCommands,
    };
  }

  get lastProcessedPosition(): number {
    return this.core.lastProcessedPosition;
  }

  /** Commands that wait to be processed. */
  get waitingCommands(): number {
    return this.core.waitingCommands;
  }

  isResting(key: number): boolean {
    return this.core.isResting(key);
  }

  /**
   * Submits a client's command. `respond` is called once, when the outcome is durable or the partition has ended.
   * @returns undefined if the command was refused, and `respond` has been called already
   */
  submit<V extends ValueType>(request: CommandRequest<V>, respond: Respond): RequestId | undefined {
    const result = this.core.query(request, momentOf(this.options.runtime, this.engine).nowMs);
    if (result !== undefined) {
      this.#requests.add(result.requestId, respond);
      // If an append fails, the partition ends and answers all requests.
      this.allWritten().then(
        () => this.#requests.answer(result, this.confirmedPosition),
        () => undefined,
      );
      // A query for jobs counts as demand, which a job queue may have to report.
      this.#wake();
      return result.requestId;
    }
    return this.#catchUp.mustWait(request.valueType)
      ? this.#hold(request, respond)
      : this.#offer(request, respond);
  }

  #hold<V extends ValueType>(request: CommandRequest<V>, respond: Respond): RequestId | undefined {
    if (this.#catchUp.isFull) {
      const message = `Partition ${this.partitionId} is catching up, and too many requests are waiting for it.`;
      respond({ kind: 'failed', code: 'RESOURCE_EXHAUSTED', message });
      return undefined;
    }
    const heldId = (this.#lastHeldId -= 1);
    this.#heldRequests.add(heldId, respond);
    this.#catchUp.hold(() => this.#offer(request, (outcome) => this.#heldRequests.settle(heldId, outcome)));
    return heldId;
  }

  #offer<V extends ValueType>(request: CommandRequest<V>, respond: Respond): RequestId | undefined {
    const offer = this.core.offer(request, this.options.runtime.monotonicMs());
    if (offer.kind === 'failed') {
      respond(offer);
      return undefined;
    }
    this.#requests.add(offer.requestId, respond);
    this.#wake();
    return offer.requestId;
  }

  /** Drops the response to a request whose client has given up. The command is still processed. */
  forget(requestId: RequestId): void {
    (requestId < 0 ? this.#heldRequests : this.#requests).forget(requestId);
  }

  /** Writes commands of the broker or of other partitions; nobody waits for them, and they may get lost. */
  write(commands: readonly DueCommand[]): void {
    this.core.receive(commands, momentOf(this.options.runtime, this.engine));
    this.#catchUp.received(commands);
    this.#wake();
  }

  get isPaused(): boolean {
    return this.core.isPaused;
  }

  /** Resolves when all batches that have been appended so far are durable. */
  allWritten(): Promise<void> {
    return this.#pipeline.whenConfirmed(this.#pipeline.appendedPosition);
  }

  /** Goes on writing commands to the log, but processes none. @throws Error when the partition has stopped */
  pause(): void {
    this.#requireAlive();
    this.core.pause();
  }

  /** @throws Error when the partition has stopped */
  resume(): void {
    this.#requireAlive();
    this.core.resume();
    this.#wake();
  }

  /** Without disk space, only cancellations and suspensions are accepted and processed. */
  diskSpace(isEnough: boolean): void {
    this.core.diskSpace(isEnough);
    this.#wake();
  }

  /** Drops the commands of a process instance from now on. @throws Error when the partition has stopped */
  ban(processInstanceKey: Key): void {
    this.#requireAlive();
    this.core.ban(processInstanceKey);
    this.#wake();
  }

  /**
   * Takes a checkpoint of the current state, after any running checkpoint. If the state has not changed, this only
   * compacts the log, because the exporters may have advanced.
   * @throws when it could not be written, or the partition has stopped
   */
  async checkpoint(): Promise<void> {
    this.#requireAlive();
    await this.#checkpoints?.take();
  }

  /** Refuses new commands. Resolves when the results of the earlier commands are durable, or the partition has failed. */
  async drain(): Promise<void> {
    this.core.close();
    this.#catchUp.stop();
    this.#checkpoints?.stop();
    if (this.#isDone) return;
    await new Promise<void>((resolve) => {
      this.#onDone = resolve;
    });
  }

  /** Refuses new commands from now on, lets those in flight end, takes a last checkpoint. */
  async close(): Promise<void> {
    await this.drain();
    // A running checkpoint must end before the replica loads its state again.
    await this.#checkpoints?.settled();
    // The last checkpoint only shortens the next replay, so its failure must not abort the shutdown.
    if (!this.#isDead) await this.#checkpoints?.takeUnasked();
    this.#end(this.#pipeline.appendedPosition);
  }

  /** Whether all work is durable, or the partition has failed. */
  get #isDone(): boolean {
    return this.#isDead || (!this.core.hasCommands && this.#pipeline.isIdle);
  }

  /** Schedules the next turn: at once if commands are waiting, and otherwise for the next due date. */
  #wake(): void {
    if (this.#onDone !== undefined && this.#isDone) this.#onDone();
    if (this.#isTurnScheduled || this.#isDead) return;
    const dueInMs = this.core.hasCommands
      ? 0
      : this.core.dueInMs(momentOf(this.options.runtime, this.engine));
    if (dueInMs === undefined) return;
    if (dueInMs > 0) {
      this.#setAlarm(Math.min(Math.ceil(dueInMs), MAX_DUE_DATE_WAIT_MS));
      return;
    }
    if (this.#pipeline.isFull) {
      if (!this.#isAppendDeferred) this.#deferredAppends += 1;
      this.#isAppendDeferred = true;
      return;
    }
    this.#isAppendDeferred = false;
    // A small batch would take the next sync alone, and the commands that arrive until then would wait for the sync after it.
    if (this.#pipeline.isWriterBusy && !this.#hasBacklog) return;
    this.#isTurnScheduled = true;
    this.options.runtime.defer(() => {
      try {
        this.#runTurn();
      } catch (error) {
        this.#fail(error);
      }
      this.#isTurnScheduled = false;
      this.#wake();
    });
  }

  /** An earlier alarm is kept, because it leads to another `#wake`. */
  #setAlarm(delayMs: number): void {
    const { runtime } = this.options;
    const atMonotonicMs = runtime.monotonicMs() + delayMs;
    if (this.#alarm !== undefined && this.#alarm.atMonotonicMs <= atMonotonicMs) return;
    this.#alarm?.timer.cancel();
    const timer = runtime.after(delayMs, () => {
      this.#alarm = undefined;
      this.#wake();
    });
    this.#alarm = { atMonotonicMs, timer };
  }

  #runTurn(): void {
    if (this.#isDead) return;
    const { runtime, listener } = this.options;
    const at = momentOf(runtime, this.engine);
    const result = this.core.turn(at, () => runtime.monotonicMs() - at.monotonicMs, listener.countEvent);
    if (this.coldEntities?.failure !== undefined) return this.#fail(this.coldEntities.failure);
    this.#hasBacklog = this.core.hasCommands;
    if (result.recordCount > 0) {
      this.#triedAppends += 1;
      this.#pipeline.append(result);
      this.#checkpoints?.appended(result);
      if (this.#pipeline.inFlight === 1 && this.core.hasSpareCapacity) this.#announceEarly(result);
    } else {
      this.#release(this.#pipeline.confirmedPosition, 0);
    }
  }

  /** A long poll in this thread sends its activation at once, and a second turn lets it share the sync of the job's creation. */
  #announceEarly(result: TurnResult): void {
    this.#announcedEarly = result;
    this.#announceJobs(result);
    if (this.core.hasCommands && !this.#pipeline.isFull) this.#runTurn();
  }

  #announceJobs({ postCommitTasks }: TurnResult): void {
    for (const task of postCommitTasks) {
      if (task.kind === 'jobs-available') this.options.listener.jobsAvailable(task.jobType);
    }
  }

  /** Sends the responses and runs the post-commit tasks of the turns up to a durable position. */
  #release(position: number, commitMs: number): void {
    const { runtime, listener } = this.options;
    const startedAt = runtime.monotonicMs();
    for (const result of this.core.committed(position, startedAt)) {
      for (const response of result.responses) this.#distributionWait.add(response, position);
      this.#distributionWait.commandsProcessed(result.processed);
      for (const task of result.postCommitTasks) this.#carryOut(task);
      if (result === this.#announcedEarly) this.#announcedEarly = undefined;
      else this.#announceJobs(result);
      for (const exception of result.exceptions) listener.engineFailed(exception);
      // A turn that has only skipped commands writes nothing, but the metrics have to count them.
      if (result.recordCount === 0 && result.skippedCommands.length === 0) continue;
      listener.committed(result, { commitMs, postCommitMs: runtime.monotonicMs() - startedAt });
    }
  }

  #carryOut(task: PostCommitTask): void {
    const { listener } = this.options;
    switch (task.kind) {
      case 'push-job':
        listener.pushJob(task.push);
        break;
      case 'send-command':
        listener.sendCommand(task.command);
        break;
      case 'clock-changed':
        listener.clockChanged?.();
        break;
      case 'loop-stopped':
        listener.loopStopped?.(task.rootKey, task.errorMessage);
        break;
      // `#announceJobs` and the core see to these.
      case 'jobs-available':
      case 'due-date':
        break;
      // The metrics count it with its turn.
      case 'jobs-skipped':
        break;
    }
  }

  #requireAlive(): void {
    if (this.#isDead) throw new Error(`Partition ${this.partitionId} has stopped; a restart recovers it.`);
  }

  #fail(error: unknown): void {
    if (this.#isDead) return;
    this.#failure = error;
    // A fenced append is certainly not on the log. Any other failed append may be.
    const isFenced = error instanceof LogError && error.code === 'FENCED';
    this.#end(isFenced ? this.#pipeline.confirmedPosition : this.#pipeline.appendedPosition);
    this.options.listener.failed(error);
  }

  /** @param lastPosition of the last record that is on the log, or may be */
  #end(lastPosition: number): void {
    this.#isDead = true;
    this.#definitionScan?.stop();
    this.#alarm?.timer.cancel();
    this.#checkpoints?.stop();
    this.#distributionWait.stop();
    this.#requests.failAll(this.core.end(lastPosition));
    this.#catchUp.stop();
    this.#onDone?.();
  }
}

/** Unless the clock is controlled, the system time applies, even if an earlier test has left a clock setting on the log. */
function momentOf(runtime: Runtime, { environment, state }: Engine): Moment {
  const systemMs = runtime.now();
  const nowMs =
    environment.isClockAdjustable === true ? clockTimeMs(state.clock.setting, systemMs) : systemMs;
  return { nowMs, monotonicMs: runtime.monotonicMs() };
}
