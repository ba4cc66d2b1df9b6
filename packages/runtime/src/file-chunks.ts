/** Reads a file in chunks, for a consumer that may begin later or never. */
import { createReadStream } from 'node:fs';

/**
 * Opens the file when the first chunk is asked for. A read stream opens it at once: its error would end the process while nobody
 * listens yet, and its descriptor would stay open if nobody ever reads.
 */
export async function* fileChunks(path: string, chunkBytes?: number): AsyncGenerator<Buffer, void> {
  yield* createReadStream(path, { highWaterMark: chunkBytes }) as AsyncIterable<Buffer>;
}
