/**
 * The key of an entry in LMDB: the table's name, a zero byte, the kind of the key, the key.
 *
 * Numbers are big-endian, so that the entries of a table lie in the order of their keys. Strings are UTF-16,
 * which is exact for every string, and lie in no particular order.
 */

import { createHash } from 'node:crypto';
import type { EntityKey } from './checkpoint-error.js';
import { MAX_PLAIN_KEY_UNITS, MAX_TABLE_NAME_BYTES } from './limits.js';

const NUMBER = 1;
const STRING = 2;
/** The key kind for a string that is too long for an LMDB key. The key is its hash, and the entry's value contains the string. */
const HASHED_STRING = 3;

/**
 * The key of the entry that describes the checkpoint. It cannot collide with the key of a table's entry, because those keys begin
 * with the table's name, which is never empty.
 */
export const HEADER_KEY: Buffer = Buffer.from([0]);

/** The prefix of the names of index tables. Indexes are derived from the other tables, and may be dropped (ADR 4). */
const INDEX_MARK = '#';

/** The key range that covers the entries of all index tables. */
export const INDEX_KEYS = {
  start: Buffer.from(INDEX_MARK),
  end: Buffer.from([INDEX_MARK.charCodeAt(0) + 1]),
} as const;

export function isIndexTable(table: string): boolean {
  return table.startsWith(INDEX_MARK);
}

/**
 * Returns the prefix of all entry keys of a table.
 * @throws RangeError if the table's name is invalid.
 */
export function tablePrefix(table: string): Buffer {
  const prefix = Buffer.from(`${table}\0`);
  if (table === '' || prefix.indexOf(0) !== prefix.length - 1 || prefix.length > MAX_TABLE_NAME_BYTES + 1) {
    throw new RangeError(
      `A table is named with 1 to ${MAX_TABLE_NAME_BYTES} bytes without zeros: '${table}'`,
    );
  }
  return prefix;
}

/** The first key after those of a table. */
export function afterTable(prefix: Buffer): Buffer {
  const end = Buffer.from(prefix);
  end[end.length - 1] = 1;
  return end;
}

/**
 * Builds the LMDB key for an entity from its table's prefix and its own key.
 * @throws RangeError if a numeric key is not a non-negative safe integer.
 */
export function entryKey(prefix: Buffer, key: EntityKey): Buffer {
  if (typeof key === 'number') {
    if (!Number.isSafeInteger(key) || key < 0) throw new RangeError(`${key} is not a key of an entity`);
    const bytes = Buffer.allocUnsafe(prefix.length + 9);
    prefix.copy(bytes);
    bytes[prefix.length] = NUMBER;
    bytes.writeUInt32BE(Math.floor(key / 2 ** 32), prefix.length + 1);
    bytes.writeUInt32BE(key % 2 ** 32, prefix.length + 5);
    return bytes;
  }
  if (isHashed(key)) {
    const hash = createHash('sha256').update(Buffer.from(key, 'utf16le')).digest();
    return Buffer.concat([prefix, Buffer.from([HASHED_STRING]), hash]);
  }
  return Buffer.concat([prefix, Buffer.from([STRING]), Buffer.from(key, 'utf16le')]);
}

/** Whether a key is stored as a hash, with the full key in the entry's value. */
export function isHashed(key: EntityKey): key is string {
  return typeof key === 'string' && key.length > MAX_PLAIN_KEY_UNITS;
}

/** Decodes the entity's key from an entry key. Returns `undefined` if the key is hashed or malformed. */
export function entityKeyOf(bytes: Buffer, prefixLength: number): EntityKey | undefined {
  if (bytes[prefixLength] === NUMBER && bytes.length === prefixLength + 9) {
    return bytes.readUInt32BE(prefixLength + 1) * 2 ** 32 + bytes.readUInt32BE(prefixLength + 5);
  }
  if (bytes[prefixLength] === STRING) return bytes.toString('utf16le', prefixLength + 1);
  return undefined;
}
