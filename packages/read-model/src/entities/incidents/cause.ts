/** Computes the hashes that identify an incident's error message or cause in search filters. */

const HASH_FACTOR = 31;

/** Returns the 32-bit hash that identifies the message in filters. The hash is stored, so this function must never change. */
export function messageHash(message: string): number {
  let hash = 0;
  for (let i = 0; i < message.length; i += 1)
    hash = (Math.imul(hash, HASH_FACTOR) + message.charCodeAt(i)) | 0;
  return hash;
}

/**
 * Returns the id of an incident cause. The id is the same on every broker and in every version of the process.
 * @param description four values, separated by spaces: the process id, the element id, the error type's number and the cause
 */
export function causeIdOf(description: string): string {
  return (messageHash(description) >>> 0).toString(16).padStart(8, '0');
}
