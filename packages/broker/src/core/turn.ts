/**
 * One turn of the partition's loop: commands that arrived become log records, waiting commands are processed, and all
 * of it becomes one batch on the log (ADR 266).
 */
import { invariant, lastPositionOf, type AnyRecord, type Key } from '@grevy/protocol';
import {
  type Attachment,
  ATTACHMENT_CODEC,
  type BatchResult,
  EMPTY_ATTACHMENT,
  type Engine,
  type EngineResponse,
  isElementCommand,
  type PostCommitTask,
  type RequestId,
} from '@grevy/engine';
import { LARGE_VARIABLES_LENGTH, TURN_MS } from '../limits.js';
import type { CommandExchange } from './command-exchange.js';
import type { Fifo, IncomingCommand, LoggedCommand } from './command-queue.js';
import type { CommandScheduler } from './command-scheduler.js';
import { isCountedEvent, type CountEvent } from './counted-events.js';
import type { Moment } from './moment.js';
import type { LoggedOutcomes, TaggedRequests } from './tagged-requests.js';
import type { TurnWriter } from './turn-writer.js';

export interface CommandTiming {
  /** The time from the command's arrival to its processing. */
  readonly latencyMs: number;
  readonly durationMs: number;
  /** The number of commands in the command's batch, including follow-up commands. */
  readonly batchCommands: number;
}

/** An exception that has made the engine reject a command. */
export interface EngineException {
  readonly command: AnyRecord;
  readonly error: unknown;
}

export interface TurnResult {
  readonly firstPosition: number;
  /** The number of positions that the turn's records take, which is 0 if there is nothing to append to the log. */
  readonly recordCount: number;
  readonly payload: Uint8Array;
  readonly responses: readonly EngineResponse[];
  readonly postCommitTasks: readonly PostCommitTask[];
  /** Commands that the turn has processed, for the metrics. */
  readonly processed: readonly AnyRecord[];
  /** The waiting and processing time of each command in `processed`, in the same order. */
  readonly timings: readonly CommandTiming[];
  /** Client requests whose command has been processed. */
  readonly processedRequests: readonly RequestId[];
  /** The ID of the newest client request whose command is in this batch or an earlier batch. IDs ascend. */
  readonly lastRequestId: RequestId;
  readonly exceptions: readonly EngineException[];
  /** Commands that were skipped at an operator's request. */
  readonly skippedCommands: readonly AnyRecord[];
  /** The number of batches that were restarted because they grew too large. */
  readonly repeatedBatches: number;
}

/** The queues of work that a turn takes from. */
export interface TurnQueues {
  /** The keys of the process instances that an operator has asked to ban. */
  readonly bans: Fifo<Key>;
  readonly incoming: Fifo<IncomingCommand>;
  readonly logged: CommandScheduler;
}

/**
 * Which commands one turn of the partition's loop processes. `urgent` skips the commands that were postponed, except for
 * cancellations and suspensions. With `none`, commands are only written to the log.
 */
export type TurnWork = 'all' | 'urgent' | 'none';

export interface TurnStart {
  readonly firstPosition: number;
  readonly at: Moment;
  readonly lastRequestId: RequestId;
  /** The tasks to run after this turn's batch is committed, in addition to the tasks that result from the turn's commands. */
  readonly tasks: readonly PostCommitTask[];
  readonly count: CountEvent;
  /** Is called with the records of each command, before the next command changes the state. */
  readonly batchWritten: (command: AnyRecord, records: readonly AnyRecord[]) => void;
}

export class Turn {
  readonly #responses: EngineResponse[] = [];
  readonly #postCommitTasks: PostCommitTask[];
  readonly #processed: AnyRecord[] = [];
  readonly #timings: CommandTiming[] = [];
  readonly #processedRequests: RequestId[] = [];
  readonly #exceptions: EngineException[] = [];
  readonly #skippedCommands: AnyRecord[] = [];
  #lastRequestId: RequestId;
  #recordCount = 0;
  #repeatedBatches = 0;

  constructor(
    private readonly engine: Engine,
    private readonly exchange: CommandExchange,
    private readonly tagged: TaggedRequests,
    private readonly start: TurnStart,
    private readonly skipped: ReadonlySet<number>,
    private readonly writer: TurnWriter,
  ) {
    this.#lastRequestId = start.lastRequestId;
    this.#postCommitTasks = [...start.tasks];
  }

  /**
   * Writes arriving commands to the log, and processes waiting commands until the batch is full or the time is up.
   * @param elapsedMs returns the milliseconds since the turn began; the turn ends after `TURN_MS`
   */
  run({ bans, incoming, logged }: TurnQueues, work: TurnWork, elapsedMs: () => number): TurnResult {
    const processes = work !== 'none';
    const { monotonicMs } = this.start.at;
    this.#ban(bans);
    // A command with large variables normally waits for an empty processing queue before it is written to the log. That rule is
    // suspended while the queue holds follow-up commands, because the queue might then never become empty.
    const hasFollowUps = (logged.queued.last?.record.sourceRecordPosition ?? -1) >= 0;
    this.#log(incoming, logged, processes && !hasFollowUps);
    let passedMs = processes && logged.queued.length > 0 ? elapsedMs() : 0;
    while (processes && !this.writer.isFull && passedMs < TURN_MS) {
      if (logged.queued.length === 0) this.#log(incoming, logged, true);
      const next = this.writer.isFull ? undefined : logged.next(monotonicMs, work === 'urgent');
      if (next === undefined) break;
      if (this.skipped.has(next.record.position)) {
        this.#skip(next);
        continue;
      }
      const { chain, steps, records } = this.#process(next, logged);
      const startedMs = passedMs;
      passedMs = elapsedMs();
      logged.processed(chain, steps, passedMs, monotonicMs + passedMs);
      this.#timings.push({
        latencyMs: this.#waitedMs(next) + startedMs,
        durationMs: passedMs - startedMs,
        batchCommands: records.reduce((count, each) => count + Number(each.processedInBatch), 1),
      });
    }
    this.exchange.transmit(logged.queued.first?.record.position ?? Infinity, this.start.at, (command) => {
      this.#postCommitTasks.push({ kind: 'send-command', command });
    });
    return {
      firstPosition: this.start.firstPosition,
      recordCount: this.#recordCount,
      payload: this.writer.end(),
      responses: this.#responses,
      postCommitTasks: this.#postCommitTasks,
      processed: this.#processed,
      timings: this.#timings,
      processedRequests: this.#processedRequests,
      lastRequestId: this.#lastRequestId,
      exceptions: this.#exceptions,
      skippedCommands: this.#skippedCommands,
      repeatedBatches: this.#repeatedBatches,
    };
  }

  #ban(bans: Fifo<Key>): void {
    for (let key = bans.shift(); key !== undefined; key = bans.shift()) {
      const position = this.start.firstPosition + this.#recordCount;
      const responses: EngineResponse[] = [];
      const record = this.engine.ban(key, position, this.start.at.nowMs, responses);
      this.#responses.push(...responses);
      this.#append(
        record,
        this.#attached(undefined, this.tagged.outcomesOf({ records: [record], responses })),
      );
    }
  }

  /**
   * Writes arriving commands to the log with their position and timestamp, as far as they fit into this turn's batch.
   * @param defersLarge if true, a command with large variables waits until no other command is queued. It is then written and
   * processed in the same batch, so its result records can refer to its variables instead of repeating them (ADR 244).
   */
  #log(incoming: Fifo<IncomingCommand>, logged: CommandScheduler, defersLarge: boolean): void {
    while (!this.writer.isFull) {
      const next = incoming.first;
      if (next === undefined || (defersLarge && logged.queued.length > 0 && hasLargeVariables(next))) return;
      incoming.shift();
      const record = this.#commandRecord(next);
      this.#append(record, this.exchange.logged(record, next.sequence, next.tag));
      const trace = next.sequence?.chain;
      const chain = trace === undefined ? this.engine.chains.of(record) : this.engine.chains.arrived(trace);
      logged.push({
        record,
        chain,
        keepsPlace: true,
        requestId: next.requestId,
        loggedMs: this.start.at.monotonicMs,
      });
      this.#lastRequestId = next.requestId ?? this.#lastRequestId;
    }
  }

  #process({ record, requestId, chain }: LoggedCommand, logged: CommandScheduler): BatchResult {
    const { nowMs, monotonicMs: loggedMs } = this.start.at;
    const nextPosition = this.start.firstPosition + this.#recordCount;
    const { oldestPosition } = logged.postponed;
    const overtakes = oldestPosition < record.position;
    const result = this.engine.process(record, nextPosition, nowMs, requestId, { chain, overtakes });
    this.#repeatedBatches += result.repetitions;
    const keepsPlace = !isElementCommand(record);
    const last = result.records.at(-1);
    const lastAttachment = this.#attached(result.attachment, this.tagged.outcomesOf(result, requestId));
    for (const written of result.records) {
      const attachment = written === last ? lastAttachment : undefined;
      const isMarked = overtakes && written.position === nextPosition;
      this.#append(
        written,
        isMarked ? withFields(attachment, { overtakenPosition: oldestPosition }) : attachment,
      );
      if (isCountedEvent(written)) this.start.count(written);
      if (written.recordType === 'COMMAND' && !written.processedInBatch) {
        logged.push({ record: written, chain: result.chain, keepsPlace, requestId: undefined, loggedMs });
      }
    }
    if (result.attachment !== undefined) this.exchange.trace(result.chain);
    this.#responses.push(...result.responses);
    this.#postCommitTasks.push(...result.postCommitTasks);
    for (const error of result.exceptions) this.#exceptions.push({ command: record, error });
    this.start.batchWritten(record, result.records);
    this.#processed.push(record);
    if (requestId !== undefined) this.#processedRequests.push(requestId);
    return result;
  }

  /** Applies the outcomes of requests to the state, and adds them to the attachment that the engine has made and applied. */
  #attached(bytes: Uint8Array | undefined, outcomes: LoggedOutcomes | undefined): Uint8Array | undefined {
    if (outcomes === undefined) return bytes;
    const own = this.engine.attach({ ...EMPTY_ATTACHMENT, ...outcomes });
    return bytes === undefined ? own : withFields(bytes, outcomes);
  }

  /** The time since the command was logged. The wall clock is used only for a command from before a restart. */
  #waitedMs({ record, loggedMs }: LoggedCommand): number {
    const { nowMs, monotonicMs } = this.start.at;
    return loggedMs === undefined ? Math.max(nowMs - record.timestamp, 0) : monotonicMs - loggedMs;
  }

  /** Skips a command. Its client gets no response, but the command no longer counts as in flight. */
  #skip({ record, requestId }: LoggedCommand): void {
    this.start.batchWritten(record, []);
    this.#skippedCommands.push(record);
    this.tagged.outcomesOf({ records: [], responses: [] }, requestId);
    if (requestId !== undefined) this.#processedRequests.push(requestId);
  }

  #append(record: AnyRecord, attachment?: Uint8Array): void {
    invariant(
      record.position === this.start.firstPosition + this.#recordCount,
      'Records must have consecutive positions',
    );
    this.writer.append(record, attachment);
    this.#recordCount = lastPositionOf(record) + 1 - this.start.firstPosition;
  }

  #commandRecord({ command, authorizedTenants, operationReference, sender }: IncomingCommand): AnyRecord {
    const { brokerVersion, partitionId } = this.engine.environment;
    const { valueType, intent, key, value } = command;
    // The order of the fields is that of the engine's records, so that all records have one hidden class.
    return {
      position: this.start.firstPosition + this.#recordCount,
      sourceRecordPosition: -1,
      key,
      timestamp: this.start.at.nowMs,
      recordType: 'COMMAND',
      valueType,
      intent,
      rejectionType: 'NULL_VAL',
      rejectionReason: '',
      brokerVersion,
      partitionId,
      authorizedTenants,
      recordVersion: 1,
      value,
      processedInBatch: false,
      operationReference,
      sender,
    } as AnyRecord;
  }
}

/**
 * Combines the results of two turns of the partition's loop whose records go into the same log batch. The later turn's payload
 * already includes the earlier one's.
 */
export function joinTurns(earlier: TurnResult, later: TurnResult): TurnResult {
  return {
    firstPosition: earlier.firstPosition,
    recordCount: earlier.recordCount + later.recordCount,
    payload: later.payload,
    responses: [...earlier.responses, ...later.responses],
    postCommitTasks: [...earlier.postCommitTasks, ...later.postCommitTasks],
    processed: [...earlier.processed, ...later.processed],
    timings: [...earlier.timings, ...later.timings],
    processedRequests: [...earlier.processedRequests, ...later.processedRequests],
    lastRequestId: later.lastRequestId,
    exceptions: [...earlier.exceptions, ...later.exceptions],
    skippedCommands: [...earlier.skippedCommands, ...later.skippedCommands],
    repeatedBatches: earlier.repeatedBatches + later.repeatedBatches,
  };
}

function withFields(bytes: Uint8Array | undefined, fields: Partial<Attachment>): Uint8Array {
  const attachment = bytes === undefined ? EMPTY_ATTACHMENT : ATTACHMENT_CODEC.decode(bytes);
  return ATTACHMENT_CODEC.encode({ ...attachment, ...fields });
}

function hasLargeVariables({ command: { value } }: IncomingCommand): boolean {
  return 'variables' in value && value.variables.length >= LARGE_VARIABLES_LENGTH;
}
