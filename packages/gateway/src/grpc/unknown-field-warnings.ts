/** Tells the operator that a newer client sends fields which this server ignores. */
import { MAX_WARNED_FIELDS_PER_MESSAGE } from '../limits.js';
import type { Logger } from '../logger.js';
import type { UnknownFieldListener } from './dropped-fields.js';

/**
 * Returns a listener that warns once per unknown field. Clients control the field numbers, so only a few per message type are
 * logged.
 */
export function unknownFieldWarnings(logger: Logger): UnknownFieldListener {
  const warned = new Map<string, readonly number[]>();
  return (messageType, fieldNumber) => {
    const numbers = warned.get(messageType) ?? [];
    if (numbers.length >= MAX_WARNED_FIELDS_PER_MESSAGE || numbers.includes(fieldNumber)) return;
    warned.set(messageType, [...numbers, fieldNumber]);
    const isLast = numbers.length + 1 === MAX_WARNED_FIELDS_PER_MESSAGE;
    logger.warn(
      { messageType, fieldNumber },
      `The unknown field number ${fieldNumber} of ${messageType} is ignored. The client may be newer than this server.` +
        (isLast ? ' Further unknown fields of this message type are not logged.' : ''),
    );
  };
}
