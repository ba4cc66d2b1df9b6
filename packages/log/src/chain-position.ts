/** A position in the hash chain of a log, given as the values that the next batch must have to continue it. */
import { CHAIN_START, type DecodedBatch } from './batch-format.js';
import type { FollowedBatch, LogCursor } from './partition-log.js';

export interface ChainPosition {
  readonly partitionId: number;
  readonly nextBatchNumber: number;
  readonly nextPosition: number;
  /** Hash of the last batch. */
  readonly hash: Uint8Array;
  /** Epoch of the last batch. */
  readonly epoch: number;
}

/** The cursor before the first batch of every log. */
export const LOG_START: LogCursor = { position: 0, epoch: 0, batchNumber: 0, hash: CHAIN_START, entry: 0 };

/** Returns the start cursor of an empty log that begins at `firstPosition`. The earlier records are covered by a checkpoint. */
export function logStartAt(firstPosition: number): LogCursor {
  // In a stream, batch number 1 is reserved for a log that begins at position 1. A log that begins later acts as if batch 1 had
  // been written, so its first batch gets number 2.
  return firstPosition === 1 ? LOG_START : { ...LOG_START, position: firstPosition - 1, batchNumber: 1 };
}

/** Why `batch` does not continue the chain, or undefined when it does. */
export function chainBreak(chain: ChainPosition, batch: DecodedBatch): string | undefined {
  if (batch.partitionId !== chain.partitionId) {
    return `the batch belongs to partition ${batch.partitionId}, not to ${chain.partitionId}`;
  }
  if (batch.batchNumber !== chain.nextBatchNumber) {
    return `batch ${batch.batchNumber} was found where batch ${chain.nextBatchNumber} is expected`;
  }
  if (batch.firstPosition !== chain.nextPosition) {
    return `the batch begins at position ${batch.firstPosition} instead of ${chain.nextPosition}`;
  }
  if (Buffer.compare(batch.previousHash, chain.hash) !== 0) {
    return `batch ${batch.batchNumber} does not follow the batch before it (the hashes differ)`;
  }
  if (batch.epoch < chain.epoch) return `the leader epoch falls from ${chain.epoch} to ${batch.epoch}`;
  return undefined;
}

/** The chain with `batch` at its end. */
export function extendChain(chain: ChainPosition, batch: DecodedBatch): ChainPosition {
  return {
    partitionId: chain.partitionId,
    nextBatchNumber: batch.batchNumber + 1,
    nextPosition: batch.lastPosition + 1,
    hash: batch.hash,
    epoch: batch.epoch,
  };
}

/** Converts a chain position of a local log to a cursor. In a local log, the entry number equals the batch number. */
export function cursorAt({ nextBatchNumber, nextPosition, hash, epoch }: ChainPosition): LogCursor {
  const batchNumber = nextBatchNumber - 1;
  return { position: nextPosition - 1, epoch, batchNumber, hash, entry: batchNumber };
}

/** Converts a decoded batch to the form that `follow` yields. */
export function followedBatch(batch: DecodedBatch, entry: number): FollowedBatch {
  const { firstPosition, lastPosition, epoch, batchNumber, payload, hash } = batch;
  const cursor = { position: lastPosition, epoch, batchNumber, hash, entry };
  return { firstPosition, lastPosition, epoch, batchNumber, payload, cursor };
}
