/** Which keys, times and tenant ids a source can have given. */
import {
  counterOfKey,
  MAX_EPOCH_MS,
  MAX_IDENTITY_ID_LENGTH,
  partitionOfKey,
  type Key,
} from '@grevy/protocol';
import type { EngineState } from '../../state/engine-state.js';

/** A higher counter could be issued by the target as well. Undefined if the key is valid. */
export function keyViolation({ imports }: EngineState, key: Key, partitionId?: number): string | undefined {
  if (partitionOfKey(key) < 1 || counterOfKey(key) < 1) return 'has no valid key';
  if (partitionId !== undefined && partitionOfKey(key) !== partitionId)
    return `has a key that does not belong to partition ${partitionId}`;
  return counterOfKey(key) > imports.status.highestCounter
    ? 'has a key above the highest key of the source'
    : undefined;
}

/** Whether every one of these can be shown as a date. */
export function areDates(...epochMs: readonly number[]): boolean {
  return epochMs.every((time) => time >= -MAX_EPOCH_MS && time <= MAX_EPOCH_MS);
}

/** The source's `id-validation-pattern` is unknown here and may allow any printable character (spec 32 §1). */
export function isTenantId(tenantId: string): boolean {
  return tenantId.length <= MAX_IDENTITY_ID_LENGTH && /^\P{Cc}+$/u.test(tenantId);
}
