/**
 * Marks external document references in incoming data as untrusted, so that such data cannot make a connector fetch an address
 * (ADR 157).
 */
import type { JsonValue } from '@grevy/client';
import { isJsonList, isJsonObject } from '../json.js';

export const TYPE_KEY = 'camunda.document.type';

/** The type that an external document gets when it arrives as data. No connector reads such a document. */
export const UNTRUSTED = 'untrusted-external';

/**
 * Marks the external documents in a value as untrusted. Rejecting the value instead would let one message block a whole partition
 * of a Kafka topic.
 */
export function markUntrusted(value: JsonValue): JsonValue {
  if (isJsonList(value)) return value.map(markUntrusted);
  if (!isJsonObject(value)) return value;
  return Object.fromEntries(
    Object.entries(value).map(([key, item]) => {
      const isExternal =
        key === TYPE_KEY && typeof item === 'string' && item.trim().toLowerCase() === 'external';
      return [key, isExternal ? UNTRUSTED : markUntrusted(item)];
    }),
  );
}
