/** Reads a file in chunks, for a consumer that may begin later or never. */
import { createReadStream } from 'node:fs';

/**
 * Yields a file's chunks, and opens the file only when the first chunk is requested. A read stream would open it immediately, so
 * an error without a listener could end the process, and the descriptor would leak if the stream is never read.
 */
export async function* fileChunks(path: string, chunkBytes?: number): AsyncGenerator<Buffer, void> {
  yield* createReadStream(path, { highWaterMark: chunkBytes }) as AsyncIterable<Buffer>;
}
