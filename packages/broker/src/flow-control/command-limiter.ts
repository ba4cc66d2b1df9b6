/**
 * The back-pressure of one partition. It rejects clients' commands when too many are in flight, beginning with new work for the
 * processes that cause the most load (spec 15 §7).
 * A command is in flight from its acceptance until it is processed, whether or not its client still waits. So a process start
 * stops counting once it is processed, even if its client goes on waiting for the instance's result.
 */
import type { DueCommand, EngineState, RequestId } from '@grevy/engine';
import { type AnyRecord, invariant, positionCountOf } from '@grevy/protocol';
import { FLOW_WINDOW_MS, HISTORY_LAG, MAX_START_PAUSE_MS } from '../limits.js';
import { type Admission, admissionOf } from './command-classes.js';
import type { ConcurrencyLimit } from './concurrency-limit.js';
import { Congestion } from './congestion.js';
import { Share } from './fair-shares.js';
import { concurrencyLimit, type FlowControlSettings } from './flow-control-settings.js';
import { HistoryBacklog, type HistoryReading } from './history-backlog.js';
import { type ShedReason, ShedStarts } from './shed-starts.js';
import { ownerOfBatch, ownerOfNewWork } from './work-owner.js';
import { WorkerBacklog } from './worker-backlog.js';

interface InFlight {
  readonly acceptedMs: number;
  readonly admission: Admission;
  /** The load statistics of the process that the command belongs to; undefined unless the command starts new work. */
  readonly share: Share | undefined;
}

export interface PartitionLoad extends HistoryReading {
  /** The number of large chains of follow-up commands, such as long loops, whose remaining commands are postponed (ADR 266). */
  readonly postponedChains: number;
  /** The number of queued follow-up commands that will be processed before a new command. */
  readonly queuedFollowUps: number;
}

export class CommandLimiter {
  readonly shedStarts = new ShedStarts();
  readonly #isFixed: boolean;
  readonly #inFlight = new Map<RequestId, InFlight>();
  readonly #counts: Record<Admission, number> = { exempt: 0, finishing: 0, repair: 0, new: 0 };
  readonly #limit: ConcurrencyLimit | undefined;
  readonly #congestion = new Congestion();
  readonly #backlog = new WorkerBacklog();
  readonly #history = new HistoryBacklog();
  readonly #shares = new Share();
  /** The number of processes that have commands for new work in flight. */
  #startingProcesses = 0;
  #intervalStartMs: number | undefined;
  #lastHeavyStartMs = -Infinity;
  #received = 0;
  #refused = 0;

  /** Creates the limiter. Back-pressure is disabled if `settings` is undefined. */
  constructor(
    settings: FlowControlSettings | undefined,
    private readonly state: EngineState,
    private readonly readLoad: () => PartitionLoad,
  ) {
    this.#isFixed = settings?.algorithm === 'fixed';
    this.#limit = settings === undefined ? undefined : concurrencyLimit(settings);
  }

  /**
   * The counters of back-pressure. `limit` is infinite if back-pressure is disabled, and `received` includes refused commands.
   */
  get status() {
    return {
      inFlight: this.#inFlight.size,
      limit: this.#limit?.limit ?? Infinity,
      received: this.#received,
      refused: this.#refused,
    };
  }

  /**
   * Whether a gateway should pass a back-pressure rejection on to the client, instead of retrying when there is capacity. That is
   * so if a fixed limit is configured, unless the overload comes from a lagging read model.
   */
  get isRefusalFinal(): boolean {
    return this.#isFixed && !this.#history.isCongested;
  }

  /**
   * Whether the read model lags so far behind that bulk work has to wait. It also samples the lag, so it must be called in each
   * turn of the processing loop.
   */
  isHistoryFull(monotonicMs: number): boolean {
    if (this.#limit === undefined) return false;
    this.#history.observe(this.readLoad(), monotonicMs);
    return this.#history.isFull;
  }

  /**
   * Whether a client's command may be accepted now. Commands that finish running work and commands that repair it are counted
   * separately, and each of these two groups may use the whole limit.
   */
  admits(command: DueCommand, monotonicMs: number, isGatewayRejecting = false): boolean {
    this.#received += 1;
    const admission = admissionOf(command, this.state);
    if (this.#limit === undefined || admission === 'exempt') return true;
    const { limit } = this.#limit;
    const isAdmitted =
      admission === 'new'
        ? this.#admitsNewWork(command, limit, monotonicMs, isGatewayRejecting)
        : this.#counts[admission] < limit;
    if (!isAdmitted) this.#refused += 1;
    return isAdmitted;
  }

  accepted(requestId: RequestId, command: DueCommand, monotonicMs: number): void {
    const admission = admissionOf(command, this.state);
    const share = admission === 'new' ? this.#shares.of(ownerOfNewWork(command, this.state)) : undefined;
    this.#inFlight.set(requestId, { acceptedMs: monotonicMs, admission, share });
    this.#counts[admission] += 1;
    if (share === undefined) return;
    if ((share.inFlight += 1) === 1) this.#startingProcesses += 1;
    if (share.isHeavy) this.#lastHeavyStartMs = monotonicMs;
    share.addWork(1);
  }

  /**
   * Records a time span during which commands had to wait for the partition's processing loop, which is used to detect
   * congestion.
   */
  queued(fromMs: number, untilMs: number): void {
    this.#advance(fromMs);
    this.#congestion.queued(untilMs - fromMs);
    if (this.#congestion.isCongested) this.#backlog.congested();
  }

  batchWritten(command: AnyRecord, records: readonly AnyRecord[]): void {
    if (this.#limit === undefined) return;
    const share = this.#shares.of(ownerOfBatch(command, records, this.state));
    // The history's lag is measured in positions, of which a document of variables takes several.
    const count = positionCountOf(records);
    share.addWork(count);
    // Attribute the records of follow-up commands to the cause `loop`. This is a heuristic: a looping process instance writes
    // most of its records through follow-up commands.
    const isOfLoop = command.sourceRecordPosition >= 0;
    const cause = isOfLoop ? 'loop' : admissionOf(command, this.state) === 'new' ? 'start' : 'other';
    this.#history.written(count, share.isHeavy ? cause : 'other');
  }

  eventWritten({ valueType, intent, key, value }: AnyRecord, monotonicMs: number): void {
    if (this.#limit === undefined) return;
    if (valueType === 'JOB_BATCH') this.#backlog.activated(value.jobKeys, monotonicMs);
    if (valueType !== 'JOB' || intent === 'FAILED' || intent === 'TIMED_OUT') return;
    // The jobs of a paused or limited queue are meant to pile up, so they do not count as a backlog.
    if (this.#isFixed || this.state.jobPolicies.queueOf(value)?.isRestricted === true) return;
    this.#backlog.add(value, intent === 'CREATED' ? 1 : -1);
    if (intent === 'COMPLETED') this.#backlog.completed(key, value, monotonicMs);
  }

  processed(requestId: RequestId, monotonicMs: number): void {
    const command = this.#inFlight.get(requestId);
    if (command === undefined) return;
    this.#advance(monotonicMs);
    const { acceptedMs, admission, share } = command;
    const inFlight = this.#inFlight.size;
    this.#inFlight.delete(requestId);
    this.#counts[admission] -= 1;
    const counted = this.#counts.exempt + this.#counts.finishing + this.#counts.repair + this.#counts.new;
    invariant(counted === this.#inFlight.size, 'Each command in flight must count in exactly one class');
    if (share !== undefined && (share.inFlight -= 1) === 0) this.#startingProcesses -= 1;
    const latencyMs = Math.max(monotonicMs - acceptedMs, 0);
    this.#backlog.commandProcessed(latencyMs);
    const hasSpareCapacity = !this.#congestion.isCongested;
    this.#limit?.observe({ latencyMs, inFlight, atMs: monotonicMs, hasSpareCapacity });
  }

  /** Forgets all commands in flight, because the partition has stopped permanently. */
  clear(): void {
    this.#inFlight.clear();
  }

  #admitsNewWork(command: DueCommand, limit: number, monotonicMs: number, isRejecting: boolean): boolean {
    this.#advance(monotonicMs);
    const owner = ownerOfNewWork(command, this.state);
    const share = this.#shares.of(owner);
    const reason = this.#reasonToShed(share, limit, monotonicMs);
    if (reason === undefined) return true;
    const hasUsedItsPart = reason === 'limit' && share.inFlight > 0;
    invariant(share.isHeavy || hasUsedItsPart, 'A quiet process must keep capacity of its own');
    this.shedStarts.add(owner, reason, isRejecting, monotonicMs);
    return false;
  }

  #reasonToShed({ isHeavy, inFlight }: Share, limit: number, monotonicMs: number): ShedReason | undefined {
    if (isHeavy && this.#waitsForHistory(monotonicMs)) return 'history';
    const yieldsToOthers = this.#isFixed || this.#congestion.isCongested;
    const used =
      (yieldsToOthers ? this.#inFlight.size : this.#counts.new) + (isHeavy ? this.#countedFollowUps : 0);
    // Even when the limit is reached, each process may keep some commands in flight. A process that causes much of the load
    // (`isHeavy`) may have one, and any other process an equal share of the limit.
    const ownPlaces = isHeavy ? 1 : Math.max(limit / this.#startingProcesses, 1);
    if (used >= limit && inFlight >= ownPlaces) return 'limit';
    const mayPause = isHeavy && monotonicMs - this.#lastHeavyStartMs < MAX_START_PAUSE_MS;
    return mayPause && inFlight >= this.#backlog.room ? 'backlog' : undefined;
  }

  /**
   * The number of queued follow-up commands that count against the limit of commands in flight. They count only during a bulk
   * load. A process start stops being in flight once it is answered, but its follow-up commands still delay all later commands.
   */
  get #countedFollowUps(): number {
    const isBulkLoad = this.#history.isCongested || this.#congestion.outlastsBurst;
    return isBulkLoad && !this.#isFixed ? this.readLoad().queuedFollowUps : 0;
  }

  /**
   * Whether the busiest processes must wait before they start new instances, because the read model lags too far behind the log.
   * They also wait while the lag is holding up running loops, so that those loops finish first.
   */
  #waitsForHistory(monotonicMs: number): boolean {
    if (this.isHistoryFull(monotonicMs)) return true;
    return this.#history.isCongested && this.readLoad().postponedChains >= HISTORY_LAG.postponedChains;
  }

  #advance(monotonicMs: number): void {
    const intervalMs = monotonicMs - (this.#intervalStartMs ??= monotonicMs);
    if (intervalMs < FLOW_WINDOW_MS) return;
    this.#intervalStartMs = monotonicMs;
    this.#congestion.endInterval(intervalMs, this.#backlog.room <= 0);
    this.#backlog.endInterval(intervalMs, this.#congestion.isCongested);
    this.#shares.fade(intervalMs / FLOW_WINDOW_MS);
  }
}
