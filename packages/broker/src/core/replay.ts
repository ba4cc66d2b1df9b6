/**
 * Follows the log of a partition: a restart reads what is there, a follower what another broker writes. Both may take over.
 *
 * Invariants:
 *  1. Only events and attachments change the state; commands are never executed again.
 *  2. After the same records all replays have the same state and the same unprocessed commands.
 */
import type { Engine } from '@grevy/engine';
import { BatchReader, decodeRecord } from '@grevy/protocol';
import { Fifo, type LoggedCommand } from './command-queue.js';
import type { Moment } from './moment.js';
import { PartitionCore, type CoreSettings } from './partition-core.js';

/** Some consecutive records of the log. */
export interface ReplayedBatch {
  readonly firstPosition: number;
  readonly payload: Uint8Array;
}

/** What the state of the engine reflects. */
export interface ReplayStart {
  /** Position of the last record that is in the state. */
  readonly position: number;
  /** Position up to which all commands had been processed then; it may lie before `position`. */
  readonly lastProcessedPosition: number;
}

export const FROM_THE_BEGINNING: ReplayStart = { position: 0, lastProcessedPosition: 0 };

export class Replay {
  readonly #unprocessed = new Fifo<LoggedCommand>();
  #position: number;
  #lastProcessedPosition: number;
  #replayedRecords = 0;
  #isOver = false;

  constructor(
    readonly engine: Engine,
    { position, lastProcessedPosition }: ReplayStart = FROM_THE_BEGINNING,
  ) {
    this.#position = position;
    this.#lastProcessedPosition = lastProcessedPosition;
  }

  /** Position of the last record that is in the state. */
  get position(): number {
    return this.#position;
  }

  /** Position up to which all commands have been processed: the first batch to apply is the one behind it. */
  get lastProcessedPosition(): number {
    return this.#lastProcessedPosition;
  }

  /** Positions of the commands whose results are not on the log, in log order. */
  get unprocessedPositions(): readonly number[] {
    return [...this.#unprocessed].map(({ record }) => record.position);
  }

  get replayedRecords(): number {
    return this.#replayedRecords;
  }

  /** Records that are in the state already only tell which commands are unprocessed. */
  apply({ firstPosition, payload }: ReplayedBatch): void {
    if (this.#isOver) throw new Error('The replay has ended: its state belongs to the leading core');
    const reader = new BatchReader(payload);
    for (let position = firstPosition; !reader.atEnd; position += 1) {
      const record = decodeRecord(reader);
      if (position > this.#position) {
        this.engine.replay(record);
        const { attachment } = reader.previous;
        if (attachment !== undefined) this.engine.replayAttachment(attachment);
        this.#position = position;
        this.#replayedRecords += 1;
      }
      if (record.recordType === 'COMMAND' && !record.processedInBatch) {
        this.#unprocessed.push({ record, requestId: undefined });
      }
      this.#lastProcessedPosition = Math.max(this.#lastProcessedPosition, record.sourceRecordPosition);
    }
    this.#forgetProcessed();
  }

  /** Becomes the core that leads, which first processes what is left. Everything on the log must have been applied. */
  becomeLeader(settings: CoreSettings, at: Moment): PartitionCore {
    this.#isOver = true;
    const { engine } = this;
    const { position, lastProcessedPosition } = this;
    return new PartitionCore(
      engine,
      { position, lastProcessedPosition, logged: this.#unprocessed },
      settings,
      at,
    );
  }

  /** Commands are processed in log order, so those that are processed are in front. */
  #forgetProcessed(): void {
    for (;;) {
      const { first } = this.#unprocessed;
      if (first === undefined || first.record.position > this.#lastProcessedPosition) return;
      this.#unprocessed.shift();
    }
  }
}
