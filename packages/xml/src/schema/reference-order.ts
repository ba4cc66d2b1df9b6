/**
 * Chooses which of several dangling references to report. Only a document's first error is shown, and it should match that of the
 * Java parser Xerces. Xerces reports the first entry of a Java hash set, so this module reproduces the order of such a set.
 */

/** Returns the first name in hash set order: by bucket, and within a bucket by insertion order. */
export function firstInHashOrder(names: readonly string[]): string | undefined {
  let buckets = 16;
  while (names.length > buckets * 0.75) buckets *= 2;
  let first: string | undefined;
  let lowest = buckets;
  for (const name of names) {
    const bucket = spread(hashOf(name)) & (buckets - 1);
    if (bucket >= lowest) continue;
    lowest = bucket;
    first = name;
  }
  return first;
}

/** Computes Java's `String.hashCode`: s[0]·31^(n-1) + … + s[n-1] in 32 bits. */
function hashOf(text: string): number {
  let hash = 0;
  for (let i = 0; i < text.length; i++) hash = (Math.imul(hash, 31) + text.charCodeAt(i)) | 0;
  return hash;
}

function spread(hash: number): number {
  return hash ^ (hash >>> 16);
}
