/**
 * The log of a partition as one object of a backup: for each batch its length, first position and number of records
 * (`u32`, `f64`, `u32`, little-endian), then the records as the log has them.
 */
import type { AppendRequest, LogBatch, LogWriter } from '@grevy/log';
import { APPENDED_BYTES_OF_RESTORE, APPENDS_OF_RESTORE } from '../limits.js';

const FRAME_BYTES = 16;

export async function* encodeLog(batches: AsyncIterable<LogBatch>): AsyncGenerator<Uint8Array> {
  for await (const { firstPosition, lastPosition, payload } of batches) {
    // Leaders' initial entries have no records and apply only to the original log, so they are not copied.
    if (payload.length === 0) continue;
    const frame = Buffer.alloc(FRAME_BYTES);
    frame.writeUInt32LE(payload.length, 0);
    frame.writeDoubleLE(firstPosition, 4);
    frame.writeUInt32LE(lastPosition - firstPosition + 1, 12);
    yield frame;
    yield payload;
  }
}

/**
 * Decodes the log object of a backup into its batches.
 * @throws if the bytes end in the middle of a batch
 */
export async function* decodeLog(bytes: AsyncIterable<Uint8Array>): AsyncGenerator<AppendRequest> {
  let buffer = Buffer.alloc(0);
  for await (const piece of bytes) {
    buffer = Buffer.concat([buffer, piece]);
    let start = 0;
    while (buffer.length - start >= FRAME_BYTES) {
      const end = start + FRAME_BYTES + buffer.readUInt32LE(start);
      if (buffer.length < end) break;
      const firstPosition = buffer.readDoubleLE(start + 4);
      const recordCount = buffer.readUInt32LE(start + 12);
      // The payload is copied, because the log refers to these bytes until it has written them to the disk.
      yield {
        firstPosition,
        recordCount,
        payload: Uint8Array.from(buffer.subarray(start + FRAME_BYTES, end)),
      };
      start = end;
    }
    buffer = buffer.subarray(start);
  }
  if (buffer.length > 0) throw new Error('The log in the backup is incomplete.');
}

/**
 * Appends all batches, with several appends in flight.
 * @returns the position of the last record
 */
export async function appendAll(
  writer: LogWriter,
  batches: AsyncIterable<AppendRequest> | Iterable<AppendRequest>,
): Promise<number> {
  const appending: { readonly done: Promise<unknown>; readonly bytes: number }[] = [];
  let [lastPosition, pendingBytes] = [0, 0];
  for await (const batch of batches) {
    appending.push({ done: writer.append(batch), bytes: batch.payload.length });
    pendingBytes += batch.payload.length;
    lastPosition = batch.firstPosition + batch.recordCount - 1;
    while (appending.length >= APPENDS_OF_RESTORE || pendingBytes > APPENDED_BYTES_OF_RESTORE) {
      const oldest = appending.shift();
      await oldest?.done;
      pendingBytes -= oldest?.bytes ?? 0;
    }
  }
  await Promise.all(appending.map(({ done }) => done));
  return lastPosition;
}
