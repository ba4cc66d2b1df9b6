/** The end message of a snapshot, which describes the snapshot's content and proves that it is complete. */
import type { LogCursor } from '@grevy/log';
import { isObject } from '../jetstream/jetstream-api.js';

export interface SnapshotEnd {
  readonly cursor: LogCursor;
  readonly chunks: number;
  readonly byteLength: number;
  readonly sha256: string;
}

export function encodeSnapshotEnd({ cursor, ...end }: SnapshotEnd): Uint8Array {
  const hash = Buffer.from(cursor.hash).toString('hex');
  return new TextEncoder().encode(JSON.stringify({ ...end, cursor: { ...cursor, hash } }));
}

/**
 * Parses the end message of a snapshot.
 * @throws {Error} if the bytes are not a snapshot's end message
 */
export function decodeSnapshotEnd(bytes: Uint8Array): SnapshotEnd {
  const end: unknown = JSON.parse(new TextDecoder().decode(bytes));
  const cursor = isObject(end) ? end['cursor'] : undefined;
  if (!isObject(end) || !isObject(cursor)) throw new Error('The snapshot has no cursor.');
  return {
    chunks: Number(end['chunks']),
    byteLength: Number(end['byteLength']),
    sha256: String(end['sha256']),
    cursor: {
      position: Number(cursor['position']),
      epoch: Number(cursor['epoch']),
      batchNumber: Number(cursor['batchNumber']),
      entry: Number(cursor['entry']),
      hash: Buffer.from(String(cursor['hash']), 'hex'),
    },
  };
}
