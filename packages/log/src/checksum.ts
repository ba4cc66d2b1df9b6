/** Computes CRC-32 (IEEE 802.3). */
import zlib from 'node:zlib';

/** Checksum of `bytes`, continuing from `seed` (the checksum of what came before, or the salt of a log). */
export function crc32(bytes: Uint8Array, seed: number): number {
  // `zlib.crc32` can ignore the seed if the input is empty.
  return bytes.length === 0 ? seed : zlib.crc32(bytes, seed);
}
