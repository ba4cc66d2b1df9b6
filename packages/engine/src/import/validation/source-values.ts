/** Validates the keys, timestamps and tenant ids in imported entries. */
import {
  counterOfKey,
  MAX_EPOCH_MS,
  MAX_IDENTITY_ID_LENGTH,
  partitionOfKey,
  type Key,
} from '@grevy/protocol';
import type { EngineState } from '../../state/engine-state.js';

/**
 * Returns why an imported key is invalid, or undefined if it is valid. A key's counter must not exceed the highest counter that
 * the source has declared, because this installation may issue any key above that itself.
 */
export function keyViolation({ imports }: EngineState, key: Key, partitionId?: number): string | undefined {
  if (partitionOfKey(key) < 1 || counterOfKey(key) < 1) return 'has no valid key';
  if (partitionId !== undefined && partitionOfKey(key) !== partitionId)
    return `has a key that does not belong to partition ${partitionId}`;
  return counterOfKey(key) > imports.status.highestCounter
    ? 'has a key above the highest key of the source'
    : undefined;
}

/** Whether all of the timestamps lie in the range of valid dates. */
export function areDates(...epochMs: readonly number[]): boolean {
  return epochMs.every((time) => time >= -MAX_EPOCH_MS && time <= MAX_EPOCH_MS);
}

/**
 * Whether a tenant id is acceptable. The source's `id-validation-pattern` is unknown, so any printable character is allowed (spec
 * 32 §1).
 */
export function isTenantId(tenantId: string): boolean {
  return tenantId.length <= MAX_IDENTITY_ID_LENGTH && /^\P{Cc}+$/u.test(tenantId);
}
