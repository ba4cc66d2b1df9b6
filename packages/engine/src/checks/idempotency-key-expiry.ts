/** Idempotency keys whose retention has ended (ADR 120). */
import { isKey, NO_KEY, VALUE_TYPES } from '@grevy/protocol';
import { takeDueKeys, type DueCheck } from './due-command.js';

/** Returns one command that releases up to `limit` expired idempotency keys, earliest deadline first. */
export const expiredIdempotencyKeys: DueCheck = (state, now, limit, isScheduled) => {
  const { keys, more } = takeDueKeys(state.idempotencyKeys.deadlines.dueKeys(now), limit, isScheduled);
  if (keys.length === 0) return { commands: [], more };
  const value = VALUE_TYPES.IDEMPOTENCY_KEY.value.create({ expiredKeys: keys.filter((key) => isKey(key)) });
  return { commands: [{ valueType: 'IDEMPOTENCY_KEY', intent: 'RELEASE', key: NO_KEY, value }], more };
};
