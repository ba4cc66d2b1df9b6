/** IDEMPOTENCY_KEY RELEASE: removes the entries of keys that have expired (ADR 120). */
import { NO_KEY } from '@grevy/protocol';
import type { CommandHandler } from '../handler.js';

export const releaseIdempotencyKeys: CommandHandler<'IDEMPOTENCY_KEY'> = {
  process(processing, { value }) {
    processing.event('IDEMPOTENCY_KEY', 'RELEASED', NO_KEY, value);
  },
};
