/**
 * The value of an entry in LMDB: a checksum, for a hashed key the key itself, and the bytes of the entity.
 *
 * The checksum covers the entry's key too, so a value that turns up under a wrong key is noticed.
 */

import { crc32 } from 'node:zlib';

const CHECKSUM_BYTES = 4;
const KEY_LENGTH_BYTES = 4;

/**
 * Builds the stored value for the LMDB key `key`: a checksum and the entity's bytes. `longKey` is the entity's key if `key` is
 * its hash.
 */
export function sealValue(
  key: Uint8Array,
  bytes: Uint8Array,
  longKey?: string,
  allocate = (length: number): Buffer => Buffer.allocUnsafe(length),
): Buffer {
  const keyBytes = longKey === undefined ? undefined : Buffer.from(longKey, 'utf16le');
  const head = keyBytes === undefined ? 0 : KEY_LENGTH_BYTES + keyBytes.length;
  const sealed = allocate(CHECKSUM_BYTES + head + bytes.length);
  if (keyBytes !== undefined) {
    sealed.writeUInt32LE(keyBytes.length, CHECKSUM_BYTES);
    keyBytes.copy(sealed, CHECKSUM_BYTES + KEY_LENGTH_BYTES);
  }
  sealed.set(bytes, CHECKSUM_BYTES + head);
  sealed.writeUInt32LE(checksum(key, sealed), 0);
  return sealed;
}

/** Whether the value is what `sealValue` made for this key. */
export function isIntact(key: Uint8Array, sealed: Buffer): boolean {
  return sealed.length >= CHECKSUM_BYTES && sealedChecksum(sealed) === checksum(key, sealed);
}

/** Returns the checksum at the start of a stored value, as `sealValue` wrote it. */
export function sealedChecksum(sealed: Buffer): number {
  return sealed.readUInt32LE(0);
}

/** Returns the entity's bytes from a stored value whose key is not hashed. */
export function openValue(sealed: Buffer): Buffer {
  return sealed.subarray(CHECKSUM_BYTES);
}

/** The key and the bytes of an entity with a hashed key. */
export function openHashedValue(sealed: Buffer): { key: string; bytes: Uint8Array } {
  const start = CHECKSUM_BYTES + KEY_LENGTH_BYTES;
  const end = start + sealed.readUInt32LE(CHECKSUM_BYTES);
  return { key: sealed.toString('utf16le', start, end), bytes: sealed.subarray(end) };
}

function checksum(key: Uint8Array, sealed: Buffer): number {
  // The CRC is seeded with a hash of the key, which is cheaper than a second `crc32` call for a few bytes.
  let start = 0;
  for (let index = 0; index < key.length; index++) start = Math.imul(start ^ (key[index] ?? 0), 0x01000193);
  return crc32(sealed.subarray(CHECKSUM_BYTES), start >>> 0);
}
