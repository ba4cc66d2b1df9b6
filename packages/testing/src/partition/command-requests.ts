/** The commands that a test engine writes itself, without a gateway. */
import { EXACT_JSON, type Variables } from '@grevy/client';
import {
  DEFAULT_TENANT_ID,
  NO_KEY,
  parseDocument,
  partitionOfKey,
  type CommandIntentOf,
  type CommandRequest,
  type JsonDocument,
  type Key,
  type ValueOf,
  type ValueType,
} from '@grevy/protocol';
import { PARTITION_ID } from './memory-partition.js';

/** Builds a command request for the key's partition, or for the first partition if there is no key. */
export function requestOf<V extends ValueType>(
  valueType: V,
  intent: CommandIntentOf<V>,
  key: Key,
  value: ValueOf<V>,
  authorizedTenants: readonly string[] = [DEFAULT_TENANT_ID],
): CommandRequest<V> {
  const partitionId = key === NO_KEY ? PARTITION_ID : partitionOfKey(key);
  return { partitionId, valueType, intent, key, value, authorizedTenants };
}

/**
 * Converts variables to the engine's JSON document.
 * @throws TypeError if `variables` is a string that is not a JSON object
 */
export function documentOf(variables: Variables | undefined): JsonDocument {
  const text = typeof variables === 'string' ? variables : EXACT_JSON.stringify(variables ?? {});
  const parsed = parseDocument(text);
  if (!parsed.ok) throw new TypeError(parsed.message);
  return parsed.document;
}
