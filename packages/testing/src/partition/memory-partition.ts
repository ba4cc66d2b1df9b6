/**
 * A synchronous partition without log files, timers or threads: a command has had all its effects when `submit` returns.
 *
 * After each call the partition is idle: no command waits, and all due dates were checked. A caller that moves the clock must
 * call `run` afterwards. The same commands at the same times produce the same records.
 */
import {
  DEFAULT_CHECKS,
  outcomeOf,
  Replay,
  type Moment,
  type OpenJobStreams,
  type PartitionCore,
} from '@grevy/broker/core';
import {
  DEFAULT_LIMITS,
  Engine,
  EngineState,
  type DueCommand,
  type EngineLimits,
  type EngineResponse,
  type EngineSettings,
  type PostCommitTask,
  type RequestId,
} from '@grevy/engine';
import type {
  AnyRecord,
  CommandOutcome,
  CommandRequest,
  CommandTarget,
  Key,
  Respond,
  ValueType,
} from '@grevy/protocol';
import { hasDeadlineAt, nextDueDate } from './due-dates.js';
import { EndlessProcess } from './endless-process.js';
import { RecordLog } from './record-log.js';

/** The id of the first partition, which by default is the only one. */
export const PARTITION_ID = 1;

/** The settings of the engine's due date checks, without any delays, so that everything is triggered exactly when it is due. */
const WITHOUT_PAUSES = { ...DEFAULT_CHECKS, jobTimeoutPeriodMs: 0, dueDateResolutionMs: 0 };

/** A command that a partition sends to another one, or to itself. */
export type SentCommand = Extract<PostCommitTask, { kind: 'send-command' }>['command'];

export interface MemoryPartitionOptions {
  readonly partitionId?: number;
  readonly partitionCount?: number;
  /** The log to write to. Partitions that share a log have their records in one overall order. */
  readonly log?: RecordLog;
  readonly limits?: Partial<EngineLimits> | undefined;
  /** The interval between checks for expired messages. By default messages expire without delay. */
  readonly messageExpiryPeriodMs?: number | undefined;
  /** Returns the current time in epoch milliseconds. */
  now(): number;
  random(): number;
  /** The broker version that records carry, as `major.minor.patch`. */
  readonly version: string;
  /** IANA zone of `now()` in expressions. */
  readonly zone: string;
  readonly jobStreams: OpenJobStreams;
  readonly allowsStraightThroughLoops?: boolean | undefined;
  readonly enforcesUniqueBusinessIds?: boolean | undefined;
  readonly businessIdRetentionMs?: number | undefined;
  readonly idempotencyKeyRetentionMs?: number | undefined;
  readonly runsUserTasksAsJobs?: boolean | undefined;
  readonly defaultJobBackoff?: EngineSettings['defaultJobBackoff'];
  readonly maxRecordsWithoutRest: number;
  /** Returns a reason to reject a command before the engine sees it, or undefined to accept it. */
  rejectionOf?<V extends ValueType>(request: CommandRequest<V>, state: EngineState): string | undefined;
  /** Called when jobs of this type can be activated. */
  jobsAvailable(jobType: string): void;
  /** Called when a native user task may have become ready for a person. */
  userTasksChanged?(): void;
  /** Sends a command to a partition. If this is omitted, the partition receives its own commands. */
  send?(command: SentCommand): void;
  /** Called after records were written and the partition is idle again. */
  changed?(): void;
  /** Called when the engine has thrown while processing a command, and has therefore rejected the command. */
  engineFailed(error: unknown): void;
}

export class MemoryPartition implements CommandTarget {
  readonly state: EngineState;
  readonly #log: RecordLog;
  readonly #core: PartitionCore;
  readonly #waiting = new Map<RequestId, Respond>();
  #isRunning = false;
  #recordsWithoutRest = 0;
  #failure: Error | undefined;

  /**
   * Creates a partition in memory.
   * @param origin another partition whose current state is copied, which avoids parsing its deployed models again
   */
  constructor(
    private readonly options: MemoryPartitionOptions,
    origin?: MemoryPartition,
  ) {
    const { partitionId = PARTITION_ID, partitionCount = 1, log = new RecordLog() } = options;
    this.state = new EngineState(partitionId);
    this.#log = log;
    const engine = new Engine(this.state, {
      partitionId,
      partitionCount,
      brokerVersion: options.version,
      // The engine's loop limit is off, because it only raises an incident, which a test could overlook. An endless loop exceeds
      // `maxRecordsWithoutRest` instead, which fails the test.
      limits: { ...DEFAULT_LIMITS, maxLoopSteps: Infinity, ...options.limits },
      jobStreams: options.jobStreams,
      zone: options.zone,
      random: options.random,
      enforcesUniqueBusinessIds: options.enforcesUniqueBusinessIds === true,
      businessIdRetentionMs: options.businessIdRetentionMs,
      idempotencyKeyRetentionMs: options.idempotencyKeyRetentionMs,
      runsUserTasksAsJobs: options.runsUserTasksAsJobs === true,
      ...(options.defaultJobBackoff && { defaultJobBackoff: options.defaultJobBackoff }),
      ...(options.allowsStraightThroughLoops === true ? { allowsStraightThroughLoops: true } : {}),
    });
    const replay = new Replay(engine);
    if (origin !== undefined) this.#follow(origin, replay);
    const checks = { ...WITHOUT_PAUSES, messageExpiryPeriodMs: options.messageExpiryPeriodMs ?? 0 };
    this.#core = replay.becomeLeader({ flowControl: 'none', checks }, this.#at);
  }

  /** All records of the log, in order. Later records are appended to this same list. */
  get records(): readonly AnyRecord[] {
    return this.#log.records;
  }

  /** Position of the last record. */
  get position(): number {
    return this.#core.lastPosition;
  }

  /** The error that has stopped the partition: an endless process, or an engine failure. */
  get failure(): Error | undefined {
    return this.#failure;
  }

  /** The next time at which something becomes due or has to be checked, in epoch milliseconds. */
  get nextDueDate(): number | undefined {
    const nowMs = this.options.now();
    const date = nextDueDate(this.state, nowMs);
    const dueInMs = this.#core.dueInMs(this.#at);
    // Work that is still due at this point is blocked, for example a timer whose trigger was rejected. It does not count as the
    // next due date, because advancing the clock would not unblock it.
    if (dueInMs === undefined || dueInMs === 0) return date;
    return Math.min(date ?? Infinity, nowMs + dueInMs);
  }

  hasDeadlineAt(nowMs: number): boolean {
    return hasDeadlineAt(this.state, nowMs);
  }

  submit<V extends ValueType>(request: CommandRequest<V>, respond: Respond): RequestId | undefined {
    const reason = this.options.rejectionOf?.(request, this.state);
    if (reason !== undefined) {
      respond({ kind: 'rejected', rejectionType: 'INVALID_ARGUMENT', reason, intent: request.intent });
      return undefined;
    }
    const result = this.#core.query(request, this.#at.nowMs);
    if (result !== undefined) {
      respond(outcomeOf(result, this.position));
      // A query for jobs shows that a worker is waiting. The job queue may have to write a command about that, so the partition
      // is run again.
      if (request.valueType === 'JOB_QUEUE') this.run();
      return undefined;
    }
    const offer = this.#core.offer(request, 0);
    if (offer.kind === 'failed') {
      respond(this.#failure === undefined ? offer : stopped(this.#failure));
      return undefined;
    }
    this.#waiting.set(offer.requestId, respond);
    this.run();
    return offer.requestId;
  }

  forget(requestId: RequestId): void {
    this.#waiting.delete(requestId);
  }

  /** Writes commands that need no response. */
  write(commands: readonly DueCommand[]): void {
    this.#core.receive(commands, this.#at);
    this.run();
  }

  /** Processes all pending commands and everything that is due. */
  run(): void {
    // Callbacks may submit commands while this method runs. The running loop processes them, so it is not re-entered.
    if (this.#isRunning || this.#failure !== undefined) return;
    this.#isRunning = true;
    this.#recordsWithoutRest = 0;
    const { position } = this;
    try {
      do {
        while (this.#core.hasCommands) this.#turn();
      } while (this.#checksDueDates());
    } catch (error) {
      this.fail(error instanceof Error ? error : new Error(String(error)));
    } finally {
      this.#isRunning = false;
    }
    if (this.position > position) this.options.changed?.();
  }

  /** Pauses processing. Commands are still written to the log, but are not processed, and due dates are not triggered. */
  pause(): void {
    this.#core.pause();
  }

  /** Resumes processing, including the commands and due dates from the pause. */
  resume(): void {
    this.#core.resume();
    this.run();
  }

  /** Stops the partition, which then responds to every command with the error. */
  fail(error: Error): void {
    this.#failure = error;
    this.#core.end(this.#core.lastPosition);
    for (const respond of [...this.#waiting.values()]) respond(stopped(error));
    this.#waiting.clear();
  }

  /** Closes the partition, which then accepts no more commands. */
  close(): void {
    this.#core.close();
    const outcomeOf = this.#core.end(this.#core.lastPosition);
    for (const [requestId, respond] of [...this.#waiting]) respond(outcomeOf(requestId));
    this.#waiting.clear();
  }

  #follow(origin: MemoryPartition, replay: Replay): void {
    for (const payload of origin.#log.payloads) {
      replay.apply({ firstPosition: replay.position + 1, payload });
      this.#log.append(payload);
    }
    const { processModels, decisionModels, processDefinitions, decisionRequirements } = origin.state;
    for (const [key] of processDefinitions.entries()) {
      this.state.processModels.remember(key as Key, processModels.get(key as Key));
    }
    for (const [key] of decisionRequirements.entries()) {
      const model = decisionModels.get(key as Key);
      if (model !== undefined) this.state.decisionModels.remember(key as Key, model);
    }
  }

  /**
   * The clock reading for the partition's core. The monotonic time is always 0, so real time plays no part, and a delay ends only
   * when the test moves its clock.
   */
  get #at(): Moment {
    return { nowMs: this.options.now(), monotonicMs: 0 };
  }

  /** Runs the due date checks, and returns whether they found work to do. */
  #checksDueDates(): boolean {
    if (this.#core.dueInMs(this.#at) !== 0) return false;
    const before = this.#core.lastPosition;
    this.#turn();
    return this.#core.lastPosition > before;
  }

  #turn(): void {
    const { payload, recordCount } = this.#core.turn(this.#at, () => 0);
    if (recordCount > 0) this.#log.append(payload);
    this.#recordsWithoutRest += recordCount;
    if (this.#recordsWithoutRest > this.options.maxRecordsWithoutRest) {
      throw new EndlessProcess(this.records);
    }
    for (const turn of this.#core.committed(this.#core.lastPosition, 0)) {
      for (const response of turn.responses) this.#answer(response);
      for (const task of turn.postCommitTasks) this.#carryOut(task);
      for (const { error } of turn.exceptions) this.options.engineFailed(error);
    }
    // Notify the mock worker for user tasks that a native user task may be ready. Native tasks have no jobs, so the notification
    // about available jobs does not cover them.
    if (recordCount > 0 && this.state.userTasks.native.size > 0) this.options.userTasksChanged?.();
  }

  #answer(response: EngineResponse): void {
    const respond = this.#waiting.get(response.requestId);
    this.#waiting.delete(response.requestId);
    respond?.(outcomeOf(response, this.#core.lastPosition));
  }

  #carryOut(task: PostCommitTask): void {
    switch (task.kind) {
      case 'jobs-available':
        this.options.jobsAvailable(task.jobType);
        break;
      case 'push-job':
        void this.options.jobStreams.pushOrYield(task.push, (commands) => this.write(commands));
        break;
      case 'send-command':
        if (this.options.send === undefined) this.#core.receive([task.command as DueCommand], this.#at);
        else this.options.send(task.command);
        break;
      // No timer is needed, because every check finds everything that is due.
      case 'due-date':
        break;
      // A test engine has no metrics and no server log.
      case 'jobs-skipped':
      case 'loop-stopped':
        break;
    }
  }
}

function stopped(error: Error): CommandOutcome {
  return { kind: 'failed', code: 'INTERNAL_ERROR', message: error.message };
}
