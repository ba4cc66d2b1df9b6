/**
 * LOWEST_KEY RAISE: records the lowest key from a broker's configuration, so that it applies to all later leaders too (ADR 76).
 */
import { NO_KEY } from '@grevy/protocol';
import type { CommandHandler } from '../handler.js';

export const raiseLowestKey: CommandHandler<'LOWEST_KEY'> = {
  process(processing, { value }) {
    processing.event('LOWEST_KEY', 'RAISED', NO_KEY, value);
  },
};
