/**
 * The output of one batch: its records in append order, and the follow-up commands that wait inside it.
 *
 * Invariants (spec 10 §1.2):
 *  1. Positions are consecutive, and a document of variables takes one for each member. Every record carries the same timestamp
 *     and the source position of the initial command.
 *  2. Follow-up commands are processed first in, first out, so the records are breadth-first over commands.
 *  3. The size never exceeds the limit: an append that would exceed it throws and adds no record.
 */
import {
  estimateRecordSize,
  expandDocument,
  isDocumentCreated,
  lastPositionOf,
  measureRecordSize,
  type AnyRecord,
  type SizedRecord,
} from '@grevy/protocol';
import { STEP_COSTS } from '../limits.js';
import { BatchSizeExceededError } from './errors.js';
import { SizeBudget } from './size-budget.js';

/** The framing bytes of one entry and of a whole batch, as Zeebe counts them (spec 10 §1.2.2). */
const ENTRY_FRAME_BYTES = 20;
const BATCH_FRAME_BYTES = 8;

const estimatedEntryBytes = (record: SizedRecord): number => estimateRecordSize(record) + ENTRY_FRAME_BYTES;
const entryBytes = (record: SizedRecord): number => measureRecordSize(record) + ENTRY_FRAME_BYTES;

/** Whether a batch has capacity for this record at all. */
export function fitsIntoBatch(record: SizedRecord, maxBytes: number): boolean {
  const capacity = maxBytes - BATCH_FRAME_BYTES;
  return estimatedEntryBytes(record) <= capacity || entryBytes(record) <= capacity;
}

/**
 * A dummy record whose fields are all undefined, as an optimization. Once V8 has seen this object, it no longer treats any field
 * of a record as purely numeric. It then stores keys and timestamps as shared references, instead of allocating a copy of the
 * number for each record and each read.
 */
const NO_RECORD: Readonly<Record<keyof AnyRecord, undefined>> = {
  position: undefined,
  sourceRecordPosition: undefined,
  key: undefined,
  timestamp: undefined,
  recordType: undefined,
  valueType: undefined,
  intent: undefined,
  rejectionType: undefined,
  rejectionReason: undefined,
  brokerVersion: undefined,
  partitionId: undefined,
  authorizedTenants: undefined,
  recordVersion: undefined,
  value: undefined,
  processedInBatch: undefined,
  operationReference: undefined,
  sender: undefined,
};

export type BatchBudget = Pick<SizeBudget<AnyRecord>, 'take' | 'hasCapacityFor' | 'freeBytes' | 'usedBytes'>;

export class Batch {
  readonly records: AnyRecord[] = [];
  readonly #queue: AnyRecord[] = [];
  #queueHead = 0;
  readonly #budget: BatchBudget;
  #completedCommands = 0;
  #appendedCommands = 0;
  #lastEstimate = 0;

  constructor(
    readonly firstPosition: number,
    readonly sourceRecordPosition: number,
    readonly timestamp: number,
    private readonly commandLimit: number,
    private readonly maxBytes: number,
    budget?: BatchBudget,
  ) {
    this.#budget = budget ?? new SizeBudget(BATCH_FRAME_BYTES, maxBytes, estimatedEntryBytes, entryBytes);
  }

  /** The number of commands of this batch that have been fully processed. */
  get completedCommands(): number {
    return this.#completedCommands;
  }

  /**
   * The work of this batch, measured in the steps by which endless loops are detected (ADR 266). Follow-up commands and written
   * bytes count; the time for expressions is not included.
   */
  get steps(): number {
    return this.#appendedCommands + Math.ceil(this.#budget.usedBytes / STEP_COSTS.bytesPerStep);
  }

  get nextPosition(): number {
    const last = this.records.at(-1);
    return last === undefined ? this.firstPosition : lastPositionOf(last) + 1;
  }

  /** Whether an entry of this size (plus a reserve the caller wants to keep) can still be appended. */
  hasCapacityFor(bytes: number): boolean {
    return this.#budget.hasCapacityFor(bytes + ENTRY_FRAME_BYTES);
  }

  /** Throws `BatchSizeExceededError` unless an entry of this size can still be appended. */
  requireCapacityFor(bytes: number): void {
    if (this.hasCapacityFor(bytes)) return;
    throw new BatchSizeExceededError(this.maxBytes - this.#budget.freeBytes + bytes, this.maxBytes);
  }

  /** The bytes that are left for entries, excluding their framing. */
  get freeBytes(): number {
    return this.#budget.freeBytes - ENTRY_FRAME_BYTES;
  }

  /** Whether a follow-up command appended now will be processed inside this batch. */
  get acceptsFollowUp(): boolean {
    return this.#queue.length - this.#queueHead + this.#completedCommands + 1 < this.commandLimit;
  }

  /**
   * Appends a record to the batch.
   * @param isQueued false for a command that is processed at once
   * @throws BatchSizeExceededError if the record does not fit; nothing is appended then
   */
  append(record: AnyRecord, isQueued = record.processedInBatch): void {
    // A document counts as the records of its members, so that the limit does not depend on how variables are stored.
    if (isDocumentCreated(record)) for (const member of expandDocument(record)) this.#charge(member);
    else this.#charge(record);
    this.records.push(record);
    if (record.recordType === 'COMMAND') this.#appendedCommands += 1;
    if (isQueued) this.#queue.push(record);
  }

  #charge(record: AnyRecord): void {
    // Reuse the last estimate if possible: many records have the same value object as their predecessor, and no rejection reason.
    const last = this.records.at(-1) ?? NO_RECORD;
    const isLikeLast = record.value === last.value && record.rejectionReason === last.rejectionReason;
    const estimate = isLikeLast ? this.#lastEstimate : estimatedEntryBytes(record);
    if (!this.#budget.take(record, estimate)) {
      const usedBytes = this.maxBytes - this.#budget.freeBytes;
      throw new BatchSizeExceededError(usedBytes + entryBytes(record), this.maxBytes);
    }
    this.#lastEstimate = estimate;
  }

  commandCompleted(): void {
    this.#completedCommands += 1;
  }

  /** Ends the batch early: the follow-up commands that still wait inside it will start batches of their own. */
  leaveFollowUps(): void {
    let index = 0;
    for (const command of this.#queue.splice(this.#queueHead)) {
      index = this.records.indexOf(command, index);
      this.records[index] = { ...command, processedInBatch: false };
    }
  }

  nextFollowUp(): AnyRecord | undefined {
    const command = this.#queue[this.#queueHead];
    if (command !== undefined) this.#queueHead += 1;
    return command;
  }
}
