/** IDEMPOTENCY_KEY events (ADR 120). */
import type { Applier } from './applier.js';

export const idempotencyKeyTaken: Applier<'IDEMPOTENCY_KEY'> = (state, key, value) => {
  state.idempotencyKeys.table.insert(key, value);
};

export const idempotencyKeysReleased: Applier<'IDEMPOTENCY_KEY'> = (state, _key, { expiredKeys }) => {
  for (const key of expiredKeys) state.idempotencyKeys.table.delete(key);
};
