/**
 * A partition without log files, timers and threads: a command has had all its effects when `submit` returns.
 *
 * Invariants:
 *  1. After each call the partition is at rest: no command waits, and nothing is due that was not checked.
 *  2. Time passes only through the clock; who moves it calls `run` afterwards.
 *  3. The same commands at the same times give the same records.
 */
import {
  DEFAULT_CHECKS,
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

/** The first partition, and the only one unless there are others. */
export const PARTITION_ID = 1;

/** What is due happens at its time: there are no pauses between two checks. */
const WITHOUT_PAUSES = { ...DEFAULT_CHECKS, jobTimeoutPeriodMs: 0, dueDateResolutionMs: 0 };

/** A command that a partition sends to another one, or to itself. */
export type SentCommand = Extract<PostCommitTask, { kind: 'send-command' }>['command'];

export interface MemoryPartitionOptions {
  readonly partitionId?: number;
  readonly partitionCount?: number;
  /** Partitions with one log have all their records in the order in which they were written. */
  readonly log?: RecordLog;
  readonly limits?: Partial<EngineLimits> | undefined;
  /** Pause between two checks for messages whose time has ended; none by default. */
  readonly messageExpiryPeriodMs?: number | undefined;
  /** Epoch milliseconds. */
  now(): number;
  random(): number;
  /** Version in records, `major.minor.patch`. */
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
  /** A reason to reject a command before the engine sees it. */
  rejectionOf?<V extends ValueType>(request: CommandRequest<V>, state: EngineState): string | undefined;
  /** Jobs of a type can be activated. */
  jobsAvailable(jobType: string): void;
  /** A native user task may have begun to wait for a person. */
  userTasksChanged?(): void;
  /** Carries commands to other partitions; left out when there are none. */
  send?(command: SentCommand): void;
  /** Records were written, and the partition is at rest again. */
  changed?(): void;
  /** The engine has thrown while it processed a command, and has rejected the command for it. */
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

  /** @param origin begins as this one is now, without reading its models again */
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
      // An endless loop fails the test by `maxRecordsWithoutRest`, where an incident could go unnoticed.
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

  /** Everything that is on the log, in order. The list grows. */
  get records(): readonly AnyRecord[] {
    return this.#log.records;
  }

  /** Position of the last record. */
  get position(): number {
    return this.#core.lastPosition;
  }

  /** Why the partition has stopped: a process that never rests, or an error of the engine. */
  get failure(): Error | undefined {
    return this.#failure;
  }

  /** When something becomes due after now, or has to be checked, in epoch milliseconds. */
  get nextDueDate(): number | undefined {
    const nowMs = this.options.now();
    const date = nextDueDate(this.state, nowMs);
    const dueInMs = this.#core.dueInMs(this.#at);
    // What is due now and is still there, such as a timer that was refused, waits for something else to happen.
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
      // A query for jobs counts as demand, which a job queue may have to report.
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

  /** Writes commands for which nobody waits. */
  write(commands: readonly DueCommand[]): void {
    this.#core.receive(commands, this.#at);
    this.run();
  }

  /** Does what there is to do now. */
  run(): void {
    // What a command causes outside may bring new commands: the loop below has them next.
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

  /** Only writes commands from now on, and lets nothing happen that is due. */
  pause(): void {
    this.#core.pause();
  }

  /** Goes on, with what came and what has become due meanwhile. */
  resume(): void {
    this.#core.resume();
    this.run();
  }

  /** Ends the partition, which from now on answers with the error. */
  fail(error: Error): void {
    this.#failure = error;
    this.#core.end(this.#core.lastPosition);
    for (const respond of [...this.#waiting.values()]) respond(stopped(error));
    this.#waiting.clear();
  }

  /** Takes no more commands. */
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

  /** The clock of the test is the only one: pauses end when it has passed them. */
  get #at(): Moment {
    return { nowMs: this.options.now(), monotonicMs: 0 };
  }

  /** Returns whether there was something due that can be done. */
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
    // A mock worker for the jobs of user tasks also takes the native ones.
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
      // Every check finds all that is due.
      case 'due-date':
        break;
      // A test engine has no metrics and no server log.
      case 'jobs-skipped':
      case 'loop-stopped':
        break;
    }
  }
}

function outcomeOf(response: EngineResponse, position: number): CommandOutcome {
  if (response.kind === 'accepted') return { kind: 'accepted', record: response.record, position };
  const { rejectionType, reason, intent } = response;
  return { kind: 'rejected', rejectionType, reason, intent };
}

function stopped(error: Error): CommandOutcome {
  return { kind: 'failed', code: 'INTERNAL_ERROR', message: error.message };
}
