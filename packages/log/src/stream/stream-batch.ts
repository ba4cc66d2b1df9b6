/**
 * Encodes a batch as one entry of a stream, with header and payload together. The checksum needs no secret salt, because the
 * stream delimits its entries, so user data can never be mistaken for a batch.
 */
import { chainHashOfWhole, decodeBatch, encodeBatchHeader, type DecodedBatch } from '../batch-format.js';
import { LogError } from '../log-error.js';
import type { LogCursor } from '../partition-log.js';

const SALT = 0;

export interface StreamBatch {
  readonly bytes: Uint8Array;
  /** The cursor after this batch, assuming that it is stored as the next entry. */
  readonly cursor: LogCursor;
}

/** Encodes the batch that follows a cursor. */
export function nextBatch(
  partitionId: number,
  at: LogCursor,
  epoch: number,
  recordCount: number,
  payload: Uint8Array,
): StreamBatch {
  const batchNumber = at.batchNumber + 1;
  const header = encodeBatchHeader(
    {
      partitionId,
      epoch,
      batchNumber,
      firstPosition: at.position + 1,
      recordCount,
      unsyncedBatches: 0,
      previousHash: at.hash,
    },
    payload,
    SALT,
  );
  const position = at.position + recordCount;
  const bytes = Buffer.concat([header, payload]);
  const hash = chainHashOfWhole(bytes);
  return {
    bytes,
    cursor: { position, epoch, batchNumber, hash, entry: at.entry + 1 },
  };
}

/**
 * Decodes the batch in an entry of the stream.
 * @throws {LogError} CORRUPT when the entry is not one whole batch, NEWER_FORMAT
 */
export function decodeEntry(partitionId: number, entry: number, bytes: Uint8Array): DecodedBatch {
  const buffer = Buffer.from(bytes.buffer, bytes.byteOffset, bytes.byteLength);
  const decoding = decodeBatch(buffer, 0, SALT);
  if (decoding.kind === 'invalid') throw damagedEntry(partitionId, entry, decoding.problem);
  if (decoding.kind === 'incomplete' || decoding.batch.byteLength !== bytes.length) {
    throw damagedEntry(partitionId, entry, 'it is not exactly one complete batch');
  }
  return decoding.batch;
}

export function damagedEntry(partitionId: number, entry: number, problem: string): LogError {
  return new LogError(
    'CORRUPT',
    `The log of partition ${partitionId} is damaged at entry ${entry}: ${problem}. Nothing is skipped: the partition stops.`,
  );
}

export function lostEntry(partitionId: number, entry: number): LogError {
  return new LogError(
    'LOST',
    `The log of partition ${partitionId} does not have entry ${entry} as it was read or confirmed: the stream has lost ` +
      'acknowledged records. Nothing was changed. Bring the missing replicas back, restore a backup, or continue without ' +
      `them with "grevy log accept-loss --partition ${partitionId}".`,
  );
}

export function sameBytes(a: Uint8Array, b: Uint8Array): boolean {
  return Buffer.compare(a, b) === 0;
}
