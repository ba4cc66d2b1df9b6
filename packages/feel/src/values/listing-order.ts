/**
 * The order in which a context's entries are listed in strings and messages. Up to four entries keep their own order. Larger
 * contexts use the order of Zeebe's hash map: a trie that takes five bits of the key's hash per level, and lists a level's keys
 * before its branches.
 */
import { STEPS } from '../costs.js';
import { spend } from '../meter.js';

const LARGEST_ORDERED = 4;
const BITS_PER_LEVEL = 5;
const HASH_BITS = 32;

/** The keys in the order in which they are listed. */
export function listingOrder(keys: readonly string[]): readonly string[] {
  if (keys.length <= LARGEST_ORDERED) return keys;
  return trieOrder(
    keys.map((key) => ({ key, hash: spread(stringHash(key)) })),
    0,
  );
}

interface HashedKey {
  readonly key: string;
  readonly hash: number;
}

function trieOrder(keys: readonly HashedKey[], shift: number): string[] {
  if (shift >= HASH_BITS) return keys.map(({ key }) => key);
  spend(2 * 2 ** BITS_PER_LEVEL + 2 * keys.length);
  const slots: HashedKey[][] = Array.from({ length: 2 ** BITS_PER_LEVEL }, () => []);
  for (const entry of keys) slots[(entry.hash >>> shift) & (2 ** BITS_PER_LEVEL - 1)]?.push(entry);
  const singles = slots.filter((slot) => slot.length === 1).flatMap((slot) => slot.map(({ key }) => key));
  const branches = slots.filter((slot) => slot.length > 1);
  return [...singles, ...branches.flatMap((slot) => trieOrder(slot, shift + BITS_PER_LEVEL))];
}

/** Java's hash of a string. */
function stringHash(text: string): number {
  spend(text.length * STEPS.scannedCharacter);
  let hash = 0;
  for (let index = 0; index < text.length; index++) hash = (Math.imul(31, hash) + text.charCodeAt(index)) | 0;
  return hash;
}

/** Spreads the bits of a hash over the whole word. */
function spread(hash: number): number {
  let mixed = (hash + ~(hash << 9)) | 0;
  mixed ^= mixed >>> 14;
  mixed = (mixed + (mixed << 4)) | 0;
  return mixed ^ (mixed >>> 10);
}
