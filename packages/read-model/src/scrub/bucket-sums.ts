/**
 * Checks that a table matches its indexes, without looking up each row. The rows are divided into buckets by key. Each row adds
 * the hashes of its expected index entries to its bucket's sum, and each actual index entry subtracts its hash. A sum that is not
 * zero means that the bucket is damaged, or was written to during the check.
 */
import { KEYS_PER_SCRUB_BUCKET } from '../limits.js';
import type { IndexDefinition } from '../storage/table-indexes.js';

/** The byte that separates entries. It never occurs in UTF-8. */
const SEPARATOR = 0xff;
const [MINUS, ZERO, NINE] = [0x2d, 0x30, 0x39];
const FNV = { offset: 0x811c9dc5 | 0, prime: 0x01000193 } as const;

/** SQL for the text of an index entry, which begins with the row's key. */
export function entrySql({ terms }: IndexDefinition, key: readonly string[]): string {
  return `concat_ws(',', ${key.join()}, ${terms})`;
}

/**
 * Returns SQL that concatenates index entries into one blob. Passing each entry to JavaScript separately would cost more than
 * hashing it.
 */
export function joinedSql(entry: string): string {
  return `CAST(group_concat(${entry}, x'${SEPARATOR.toString(16)}') AS BLOB)`;
}

export class BucketSums {
  readonly #sums: Map<number, number>;

  constructor(stored: readonly (readonly [number, number])[]) {
    this.#sums = new Map(stored);
  }

  /** The first keys of the buckets whose sum is not zero, in descending order. */
  get differing(): number[] {
    return [...this.#sums.keys()].sort((a, b) => b - a).map((bucket) => bucket * KEYS_PER_SCRUB_BUCKET);
  }

  /**
   * Adds the hashes of entries to their buckets, or subtracts them.
   * @param joined the result of `joinedSql`
   */
  add(joined: Uint8Array, sign: 1 | -1): void {
    for (let at = 0; at < joined.length; at++) {
      const bucket = Math.floor(keyAt(joined, at) / KEYS_PER_SCRUB_BUCKET);
      let hash = FNV.offset;
      for (; at < joined.length && joined[at] !== SEPARATOR; at++)
        hash = Math.imul(hash ^ (joined[at] ?? 0), FNV.prime);
      // The hash is mixed further, because the last bytes affect only a few bits of an FNV hash. Two similar changes could
      // otherwise cancel each other in a sum.
      hash = Math.imul(hash ^ (hash >>> 15), 0x2c1b3c6d);
      const sum = ((this.#sums.get(bucket) ?? 0) + sign * (hash ^ (hash >>> 12))) | 0;
      if (sum === 0) this.#sums.delete(bucket);
      else this.#sums.set(bucket, sum);
    }
  }

  toJSON(): readonly (readonly [number, number])[] {
    return [...this.#sums];
  }
}

/**
 * Parses the row key at the start of an index entry. Errors need no handling: a damaged key puts the entry into the wrong bucket,
 * so the checksum of the right bucket does not match, and the damage is found.
 */
function keyAt(joined: Uint8Array, start: number): number {
  const isNegative = joined[start] === MINUS;
  let key = 0;
  for (let at = isNegative ? start + 1 : start; ; at++) {
    const byte = joined[at] ?? SEPARATOR;
    if (byte < ZERO || byte > NINE) return isNegative ? -key : key;
    key = Math.min(10 * key + byte - ZERO, Number.MAX_SAFE_INTEGER);
  }
}
