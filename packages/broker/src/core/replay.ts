/**
 * Rebuilds the state of a partition from its log, after a restart or on a follower. A replay can then become the leader.
 *
 * Invariants:
 *  1. Only events and attachments change the state; commands are never executed again.
 *  2. After the same records all replays have the same state and the same unprocessed commands.
 */
import { ATTACHMENT_CODEC, type Engine, isElementCommand } from '@grevy/engine';
import { type AnyRecord, BatchReader, decodeRecord, invariant, lastPositionOf } from '@grevy/protocol';
import { Fifo } from './command-queue.js';
import type { Moment } from './moment.js';
import type { CoreSettings } from './core-settings.js';
import { PartitionCore } from './partition-core.js';
import { PostponedCommands } from './postponed-commands.js';

/** Some consecutive records of the log. */
export interface ReplayedBatch {
  readonly firstPosition: number;
  readonly payload: Uint8Array;
}

/** The point in the log up to which the engine's state is current. */
export interface ReplayStart {
  /** Position of the last record that is in the state. */
  readonly position: number;
  /** The position up to which all commands had been processed when the state was saved. It may lie before `position`. */
  readonly lastProcessedPosition: number;
}

export const FROM_THE_BEGINNING: ReplayStart = { position: 0, lastProcessedPosition: 0 };

export class Replay {
  readonly #queued = new Fifo<{ readonly record: AnyRecord; readonly attachment: Uint8Array | undefined }>();
  readonly #postponed = new PostponedCommands();
  #position: number;
  /** The position of the newest command that was processed. */
  #highestProcessedPosition: number;
  #replayedRecords = 0;
  #isOver = false;

  constructor(
    readonly engine: Engine,
    { position, lastProcessedPosition }: ReplayStart = FROM_THE_BEGINNING,
  ) {
    this.#position = position;
    this.#highestProcessedPosition = lastProcessedPosition;
  }

  /** Position of the last record that is in the state. */
  get position(): number {
    return this.#position;
  }

  /** Position up to which all commands have been processed. Reading resumes after it. */
  get lastProcessedPosition(): number {
    return Math.min(this.#highestProcessedPosition, this.#postponed.oldestPosition - 1);
  }

  get replayedRecords(): number {
    return this.#replayedRecords;
  }

  /** A record that the state already reflects is not applied again, but is still read to find the unprocessed commands. */
  apply({ firstPosition, payload }: ReplayedBatch): void {
    invariant(!this.#isOver, 'A replay must not change the state of a leader');
    const reader = new BatchReader(payload);
    let sourcePosition = -1;
    for (let position = firstPosition; !reader.atEnd; position += 1) {
      const record = decodeRecord(reader);
      const { attachment } = reader.previous;
      // Positions are normally consecutive. After a restore, a batch of LOWEST_KEY records can skip a range of positions, so take
      // the position from the record itself.
      if (record.valueType === 'LOWEST_KEY') position = record.position;
      // A document of variables takes one position for each member.
      position += lastPositionOf(record) - record.position;
      if (position > this.#position) {
        this.engine.replay(record);
        if (attachment !== undefined) this.engine.replayAttachment(attachment);
        this.#position = position;
        this.#replayedRecords += 1;
      }
      if (
        record.recordType === 'COMMAND' &&
        !record.processedInBatch &&
        position > this.#highestProcessedPosition
      )
        this.#queued.push({ record, attachment });
      if (record.sourceRecordPosition === sourcePosition) continue;
      sourcePosition = record.sourceRecordPosition;
      if (sourcePosition >= 0) this.#forgetProcessed(sourcePosition, attachment);
    }
    // Only a leader reads and empties the set of changed job queues, so a follower clears it here to keep it from growing.
    // Nothing is lost, because a new leader checks all job queues.
    const { changedQueueIds } = this.engine.state.jobPolicies;
    if (changedQueueIds.size > 0) changedQueueIds.clear();
  }

  /**
   * Ends the replay, and returns the `PartitionCore` with which this replica continues as leader. The core starts with the
   * commands that are still unprocessed. The whole log must have been applied.
   */
  becomeLeader(settings: CoreSettings, at: Moment): PartitionCore {
    invariant(!this.#isOver, 'Two leaders must not share one state');
    this.#isOver = true;
    const start = {
      position: this.#position,
      highestProcessedPosition: this.#highestProcessedPosition,
      postponed: this.#postponed,
      queued: Array.from(this.#queued, ({ record, attachment }) => ({
        record,
        tag: attachment && ATTACHMENT_CODEC.decode(attachment).requests[0],
      })),
    };
    return new PartitionCore(this.engine, start, settings, at);
  }

  /**
   * Removes the command at `position` from the queue of unprocessed commands. Earlier commands are removed too, because commands
   * are processed in order. The exception is commands that the scheduler had postponed, which stay unprocessed (ADR 266).
   * @param attachment the bookkeeping data of the command's first result record, which says whether commands were postponed
   */
  #forgetProcessed(position: number, attachment: Uint8Array | undefined): void {
    const overtaken = attachment === undefined ? 0 : ATTACHMENT_CODEC.decode(attachment).overtakenPosition;
    for (
      let first = this.#queued.first;
      first && first.record.position <= position;
      first = this.#queued.first
    ) {
      this.#queued.shift();
      if (overtaken > 0 && isElementCommand(first.record)) this.#postponed.add(first.record);
    }
    this.#postponed.remove(position);
    this.#postponed.removeBefore(overtaken > 0 ? overtaken : position);
    this.#highestProcessedPosition = Math.max(this.#highestProcessedPosition, position);
  }
}
