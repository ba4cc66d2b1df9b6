/**
 * The deterministic state machine of a partition: commands in, records out; state is a fold over the events.
 *
 * Invariants:
 *  1. No I/O, clock, randomness or async: the same commands at the same times give the same records.
 *  2. A batch is applied whole or rolled back whole, keys included.
 *  3. Every accepted or rejected client command yields at least one record (spec 10 §1.1).
 */
import type { AnyRecord, Key } from '@grevy/protocol';
import { isDistributed } from '../behaviours/command-distribution.js';
import { deferIfSuspended } from '../behaviours/suspension.js';
import type { DueCommand } from '../checks/due-command.js';
import { handlerOf } from '../commands/handlers.js';
import { applyAttachment, ATTACHMENT_CODEC, type Attachment } from '../delivery/attachment.js';
import { enqueueCommands } from '../delivery/enqueue-commands.js';
import { applyEvent } from '../events/appliers.js';
import { rememberRejection } from '../events/rejections.js';
import { holdViolation } from '../import/hold.js';
import { checkedLimits } from '../limits.js';
import type { EngineState } from '../state/engine-state.js';
import { bannedFromOutside, isBanned } from './banning.js';
import { Batch, fitsIntoBatch } from './batch.js';
import type { EngineEnvironment } from './environment.js';
import { BatchSizeExceededError } from './errors.js';
import { checkFeatureLevel } from './feature-level-check.js';
import { LoopCaches } from './loop-caches.js';
import { Processing, type AwaitedResult } from './processing.js';
import type { EngineResponse, PostCommitTask, RequestId } from './responses.js';
import { handleUnexpectedError, rejectLastResort, rejectWithEmptiedValue } from './unexpected-errors.js';

/** What one batch has brought. It is acknowledged to nobody before the log has it. */
export interface BatchResult {
  readonly records: readonly AnyRecord[];
  /** To be written with the last record. */
  readonly attachment: Uint8Array | undefined;
  readonly responses: readonly EngineResponse[];
  readonly postCommitTasks: readonly PostCommitTask[];
  /** How often the batch was rolled back and begun anew because it grew too large. */
  readonly repetitions: number;
  /** What no handler expected; the command was rejected for it. An operator must see it: it is a bug, or a batch too large. */
  readonly exceptions: readonly unknown[];
}

const NO_EXCEPTIONS: readonly unknown[] = [];

export class Engine {
  readonly #awaitedResults = new Map<Key, AwaitedResult>();
  readonly #loopCaches = new LoopCaches();

  constructor(
    readonly state: EngineState,
    readonly environment: EngineEnvironment,
  ) {
    checkedLimits(environment.limits);
    // The setting also holds before LOWEST_KEY RAISED, which cannot be written until every broker of the cluster is heard.
    state.keys.setLowestCounter(environment.lowestKeyCounter ?? 0);
  }

  /**
   * Processes one command of the log and all follow-up commands it causes, up to the limit.
   * @param firstPosition the position of the first record of the result
   * @param now epoch milliseconds: the timestamp of the batch
   * @param requestId the client request behind the command, if there is one
   */
  process(command: AnyRecord, firstPosition: number, now: number, requestId?: RequestId): BatchResult {
    let commandLimit = this.environment.limits.maxCommandsInBatch;
    for (let repetitions = 0; ; repetitions += 1) {
      const processing = this.#begin(command, firstPosition, now, commandLimit, requestId);
      try {
        this.#run(processing);
        return this.#commit(processing, repetitions);
      } catch (error) {
        this.state.rollback();
        // If it is the attachment that does not fit, all commands have completed, and the limit must still shrink.
        commandLimit = Math.min(processing.batch.completedCommands, commandLimit - 1);
        if (!(error instanceof BatchSizeExceededError) || commandLimit === 0) {
          return this.#handleError(command, firstPosition, now, requestId, error);
        }
      }
    }
  }

  /** Whether a command is small enough to be written to the log: one batch must have capacity for it. */
  hasCapacityFor({ valueType, value }: DueCommand): boolean {
    return fitsIntoBatch({ valueType, value, rejectionReason: '' }, this.environment.limits.maxBatchBytes);
  }

  /**
   * Applies a record of the log without processing it: events change the state and, as follow-up commands, the key counter;
   * rejections are remembered.
   */
  replay(record: AnyRecord): void {
    if (mayHaveNewKey(record)) this.state.keys.observe(record.key);
    if (record.recordType === 'COMMAND_REJECTION') rememberRejection(this.state, record);
    if (record.recordType !== 'EVENT') return;
    applyEvent(this.state, record);
    this.state.commit();
  }

  /** Applies an attachment to the state, and returns the bytes that are to be written with its record. */
  attach(attachment: Attachment): Uint8Array {
    applyAttachment(this.state, attachment);
    this.state.commit();
    return ATTACHMENT_CODEC.encode(attachment);
  }

  /** Applies the attachment of the record that was replayed last. */
  replayAttachment(bytes: Uint8Array): void {
    applyAttachment(this.state, ATTACHMENT_CODEC.decode(bytes));
    this.state.commit();
  }

  /** Bans a process instance because an operator wants it: its commands are dropped from now on (spec 15 §11). */
  ban(processInstanceKey: Key, position: number, now: number): AnyRecord {
    const record = bannedFromOutside(this.environment, processInstanceKey, position, now);
    this.state.mark();
    applyEvent(this.state, record);
    this.state.commit();
    this.#awaitedResults.delete(processInstanceKey);
    return record;
  }

  #begin(
    command: AnyRecord,
    firstPosition: number,
    now: number,
    commandLimit: number,
    requestId: RequestId | undefined,
  ): Processing {
    this.state.mark();
    const { maxBatchBytes } = this.environment.limits;
    const batch = new Batch(firstPosition, command.position, now, commandLimit, maxBatchBytes);
    return new Processing(
      this.state,
      this.environment,
      batch,
      command,
      requestId,
      this.#awaitedResults,
      this.#loopCaches,
    );
  }

  #run(processing: Processing): void {
    const { batch } = processing;
    if (isLeftFromBeforePurge(this.state, processing.initialCommand)) return;
    if (this.state.imports.isOnHold && rejectIfHeld(processing)) return;
    for (
      let next: AnyRecord | undefined = processing.initialCommand;
      next !== undefined;
      next = batch.nextFollowUp()
    ) {
      processing.startCommand(next);
      if (!isBanned(this.state, next) && !deferIfSuspended(processing, next))
        processCommand(processing, next);
      batch.commandCompleted();
    }
    checkFeatureLevel(this.state, batch.records);
  }

  #commit(processing: Processing, repetitions = 0, exceptions = NO_EXCEPTIONS): BatchResult {
    const enqueued = enqueueCommands(processing);
    this.state.commit();
    processing.newAwaitedResults?.forEach((awaited, key) => this.#awaitedResults.set(key, awaited));
    for (const key of processing.answeredResults) this.#awaitedResults.delete(key);
    return {
      records: processing.batch.records,
      attachment: enqueued?.attachment,
      responses: processing.responses,
      postCommitTasks: (enqueued ?? processing).postCommitTasks,
      repetitions,
      exceptions,
    };
  }

  /** The error belongs to the command that began the batch, whichever follow-up raised it (spec 10 §1.5.1). */
  #handleError(
    command: AnyRecord,
    firstPosition: number,
    now: number,
    requestId: RequestId | undefined,
    error: unknown,
  ): BatchResult {
    const exceptions: unknown[] = [error];
    const attempt = (handle: (processing: Processing) => void): BatchResult | undefined => {
      const processing = this.#begin(command, firstPosition, now, 1, requestId);
      try {
        handle(processing);
        return this.#commit(processing, 0, exceptions);
      } catch (failure) {
        this.state.rollback();
        exceptions.push(failure);
        return undefined;
      }
    };
    return (
      attempt((processing) => {
        if (handleExpectedError(processing, command, error)) exceptions.length = 0;
        else handleUnexpectedError(processing, error);
      }) ??
      attempt((processing) => handleUnexpectedError(processing, error)) ??
      attempt((processing) => rejectWithEmptiedValue(processing, error)) ??
      attempt(rejectLastResort) ?? {
        records: [],
        attachment: undefined,
        responses: [],
        postCommitTasks: [],
        repetitions: 0,
        exceptions,
      }
    );
  }
}

/**
 * Whether the partition may have generated the record's key for it. The key of a command from outside, and of what only
 * repeats it, is whatever a client or an operator has sent: the counter must not run away to it.
 */
function mayHaveNewKey({ recordType, valueType, sourceRecordPosition }: AnyRecord): boolean {
  if (recordType === 'COMMAND') return sourceRecordPosition >= 0;
  return recordType === 'EVENT' && valueType !== 'ERROR';
}

/** A follow-up command that was still waiting on the log when its process instance was purged. */
function isLeftFromBeforePurge({ purges }: EngineState, { sourceRecordPosition }: AnyRecord): boolean {
  return sourceRecordPosition >= 0 && sourceRecordPosition < purges.status.commandPosition;
}

/**
 * For a command that was on the log before the hold began. An export lets the engine's own commands come to rest, and an import has
 * none but those that other partitions have distributed.
 */
function rejectIfHeld(processing: Processing): boolean {
  const { state, initialCommand, hasRequest } = processing;
  const isOfClient =
    hasRequest || (state.imports.status.hold === 'IMPORT' && !isDistributed(processing, initialCommand));
  const reason = isOfClient ? holdViolation(state, initialCommand) : undefined;
  if (reason !== undefined) processing.rejectAndRespond('INVALID_STATE', reason);
  return reason !== undefined;
}

function processCommand(processing: Processing, command: AnyRecord): void {
  const handler = handlerOf(command);
  if (command.sender?.permissions === undefined || handler?.comparesPermissions === true) {
    handler?.process(processing, command);
    return;
  }
  processing.rejectAndRespond(
    'FORBIDDEN',
    `Insufficient permissions to perform operation '${command.intent}' on resource '${command.valueType}', ` +
      `which no permission on single resources allows`,
  );
}

function handleExpectedError(processing: Processing, command: AnyRecord, error: unknown): boolean {
  return handlerOf(command)?.onError?.(processing, command, error) ?? false;
}
