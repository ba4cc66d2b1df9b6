/** Cuts a stream into parts of one size: the slices of a backup, or the parts of a multipart upload. */

export interface Part {
  readonly bytes: Uint8Array;
  readonly isLast: boolean;
}

/**
 * Yields parts of exactly this size, except for the last, as Cloudflare R2 demands. Only an empty stream yields an empty part.
 */
export async function* equalParts(
  stream: AsyncIterable<Uint8Array>,
  partBytes: number,
): AsyncGenerator<Part> {
  let pieces: Uint8Array[] = [];
  let length = 0;
  for await (const piece of stream) {
    let rest = piece;
    while (length + rest.length > partBytes) {
      const missing = partBytes - length;
      yield { bytes: Buffer.concat([...pieces, rest.subarray(0, missing)]), isLast: false };
      [pieces, length, rest] = [[], 0, rest.subarray(missing)];
    }
    pieces.push(rest);
    length += rest.length;
  }
  yield { bytes: Buffer.concat(pieces), isLast: true };
}
