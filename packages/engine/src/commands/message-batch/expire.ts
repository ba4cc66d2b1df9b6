/** MESSAGE_BATCH EXPIRE: the time to live of these messages has ended (spec 12 §12.8). */
import { measureRecordSize, VALUE_TYPES, type AnyRecord } from '@grevy/protocol';
import { dropClaim } from '../../behaviours/instances/business-id-claims.js';
import type { CommandHandler } from '../handler.js';

/** The empty value of EXPIRED events, which do not repeat the message. */
export const NO_MESSAGE = VALUE_TYPES.MESSAGE.value.create({ name: '', correlationKey: '', timeToLive: -1 });

/** Expires as many messages as fit into the batch. A later run of the scheduled check finds the remaining messages. */
export const expireMessages: CommandHandler<'MESSAGE_BATCH'> = {
  process(processing, command) {
    const expired: AnyRecord = { ...command, valueType: 'MESSAGE', intent: 'EXPIRED', value: NO_MESSAGE };
    let sizeBytes = measureRecordSize(expired);
    for (const key of command.value.messageKeys) {
      const denied = processing.state.businessIdClaims
        .ofMessage(key)
        .filter(({ state }) => state === 'DENIED');
      // If the message's claim to a business ID was denied, expiring the message also drops that claim and sends a command to
      // another partition. Require half a batch of free space for these extra records.
      if (denied.length > 0) sizeBytes = processing.environment.limits.maxBatchBytes / 2;
      if (!processing.batch.hasCapacityFor(sizeBytes)) return;
      for (const { value } of denied) dropClaim(processing, value);
      processing.event('MESSAGE', 'EXPIRED', key, NO_MESSAGE);
    }
  },
};
