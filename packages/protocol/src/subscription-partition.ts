/** Selects the partition that stores the messages with a correlation key, and the subscriptions that wait for them. */
import { encodeUtf8 } from './codec/text-encoding.js';

/**
 * Returns the partition of a correlation key (spec 01 §3.4). The hash is a 32-bit polynomial hash with base 31 over the key's
 * signed UTF-8 bytes. Gateways and engines must agree on it.
 */
export function subscriptionPartition(correlationKey: string, partitionCount: number): number {
  const utf8 = new Uint8Array(correlationKey.length * 3);
  const length = encodeUtf8(correlationKey, utf8);
  let hash = 0;
  for (let i = 0; i < length; i++) {
    const signedByte = ((utf8[i] ?? 0) << 24) >> 24;
    hash = (Math.imul(31, hash) + signedByte) | 0;
  }
  return Math.abs(hash % partitionCount) + 1;
}
