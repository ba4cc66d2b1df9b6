/** Decompresses the body of a response, and limits its size before and after that. */
import { pipeline, type Transform } from 'node:stream';
import { createBrotliDecompress, createGunzip, createInflate } from 'node:zlib';

const DECOMPRESSORS = new Map<string, () => Transform>([
  ['gzip', createGunzip],
  ['x-gzip', createGunzip],
  ['deflate', createInflate],
  ['br', createBrotliDecompress],
]);

export async function* decodedBody(
  chunks: AsyncIterable<Buffer>,
  encoding: string | undefined,
  maxBytes: number,
  tooLarge: () => Error,
): AsyncGenerator<Buffer, void> {
  async function* limited(source: AsyncIterable<Buffer>): AsyncGenerator<Buffer, void> {
    let bytes = 0;
    for await (const chunk of source) {
      if ((bytes += chunk.length) > maxBytes) throw tooLarge();
      yield chunk;
    }
  }
  const received = limited(chunks);
  const createDecompressor = DECOMPRESSORS.get(encoding?.trim().toLowerCase() ?? '');
  if (createDecompressor === undefined) return yield* received;
  // An empty body is not decompressed. It may still name an encoding, and a decompressor would report it as truncated.
  const first = await received.next();
  if (first.done === true) return;
  const decompressor = createDecompressor();
  decompressor.write(first.value);
  yield* limited(pipeline(received, decompressor, () => undefined));
}

/** Passes the chunks on, and reports how many bytes have arrived so far. */
export async function* reportingProgress<Chunk extends Uint8Array>(
  chunks: AsyncIterable<Chunk>,
  report: (doneBytes: number) => void,
): AsyncGenerator<Chunk, void> {
  let doneBytes = 0;
  for await (const chunk of chunks) {
    report((doneBytes += chunk.length));
    yield chunk;
  }
}
