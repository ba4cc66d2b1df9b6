/** Assembles a snapshot from its chunks, which retries may have stored twice or out of order. */
import { createHash } from 'node:crypto';
import type { StreamEntry } from '@grevy/log';
import { SNAPSHOT_CHUNK_BYTES, SNAPSHOT_CHUNKS_AT_ONCE } from '../limits.js';
import type { SnapshotEnd } from './snapshot-end.js';
import { SnapshotChecksumError } from './snapshot-store.js';

/**
 * Yields the bytes of a snapshot in order, and verifies its checksum. It implements `SnapshotContent.read`.
 * @param nextChunk reads the first chunk of the snapshot at or after a stream sequence, and throws if there is none
 */
export async function* readChunks(
  end: SnapshotEnd,
  nextChunk: (from: number) => Promise<StreamEntry>,
  received: AsyncIterable<Uint8Array> | undefined,
): AsyncGenerator<Uint8Array> {
  const hash = createHash('sha256');
  let receivedBytes = 0;
  for await (const piece of received ?? []) {
    hash.update(piece);
    receivedBytes += piece.length;
  }
  // A stored snapshot that comes from a restore may have smaller chunks. Their offsets cannot be computed, so such a snapshot is
  // read from its first chunk.
  const hasFullChunks = end.chunks === Math.ceil(end.byteLength / SNAPSHOT_CHUNK_BYTES);
  let next = hasFullChunks ? Math.floor(receivedBytes / SNAPSHOT_CHUNK_BYTES) : 0;
  let offset = next * SNAPSHOT_CHUNK_BYTES;
  // The search starts `SNAPSHOT_CHUNKS_AT_ONCE` chunks early, because chunks that were in flight together may have been stored
  // out of order.
  const skipped = next - SNAPSHOT_CHUNKS_AT_ONCE;
  let from = skipped > 0 ? (await nextChunk(1)).entry + skipped : 1;
  /**
   * The stream sequence of each chunk that was found ahead of its turn, by chunk number. Such a chunk is read again later instead
   * of being kept in memory.
   */
  const early = new Map<number, number>();
  while (next < end.chunks) {
    const { entry, bytes } = await nextChunk(early.get(next) ?? from);
    early.delete(next);
    from = Math.max(from, entry + 1);
    const number = Buffer.from(bytes.buffer, bytes.byteOffset, bytes.length).readUInt32BE(0);
    if (number > next) early.set(number, entry);
    if (number !== next) continue;
    const chunk = bytes.subarray(4);
    const missing = chunk.subarray(Math.max(0, receivedBytes - offset));
    next += 1;
    offset += chunk.length;
    hash.update(missing);
    yield missing;
  }
  if (hash.digest('hex') === end.sha256) return;
  throw new SnapshotChecksumError(
    `The snapshot up to position ${end.cursor.position} does not match its checksum.`,
  );
}
