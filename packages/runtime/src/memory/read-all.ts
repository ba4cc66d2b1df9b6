/** Reads streams and responses to their end, up to a limit. */
import { ByteAccumulator } from './byte-accumulator.js';

/**
 * Stops reading, which closes the source, as soon as it has brought more than `maxBytes`.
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

/**
 * `fetch` with a limit on the body, counted after decompression. The body has been read when the promise resolves.
 * @throws RangeError for a larger body
 */
export async function fetchWithin(maxBytes: number, url: string, options: RequestInit): Promise<Response> {
  const response = await fetch(url, options);
  if (response.body === null) return response;
  const tooLarge = (): Error => new RangeError(`the response is larger than ${maxBytes} bytes`);
  const { status, statusText, headers } = response;
  return new Response(await readAll(response.body, maxBytes, tooLarge), { status, statusText, headers });
}
