/** Reads streams and responses to their end, up to a limit. */
import { ByteAccumulator } from './byte-accumulator.js';

/**
 * Reads a source to its end. If it yields more than `maxBytes`, reading stops, which closes the source.
 * @throws the error that `tooLarge` returns
 */
export async function readAll(
  source: AsyncIterable<Uint8Array | string>,
  maxBytes: number,
  tooLarge: () => Error,
): Promise<Buffer> {
  const all = new ByteAccumulator();
  for await (const chunk of source) {
    const bytes = Buffer.isBuffer(chunk) ? chunk : Buffer.from(chunk);
    if (all.length + bytes.length > maxBytes) throw tooLarge();
    all.add(bytes, maxBytes);
  }
  return all.take();
}
