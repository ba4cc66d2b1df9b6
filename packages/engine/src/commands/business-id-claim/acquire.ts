/** BUSINESS_ID_CLAIM ACQUIRE and RELEASE: the commands for the partition that owns a unique business id (ADR 106). */
import {
  claimCommand,
  grantBusinessId,
  verifyHolder,
} from '../../behaviours/instances/business-id-claims.js';
import { holderOfBusinessId } from '../../behaviours/instances/business-ids.js';
import { passBusinessIdOn } from '../../behaviours/messages/message-start-events.js';
import { sendAfterBatch } from '../../delivery/addressed-command.js';
import type { CommandHandler } from '../handler.js';

export const acquireBusinessId: CommandHandler<'BUSINESS_ID_CLAIM'> = {
  process(processing, { value }) {
    const holder = holderOfBusinessId(processing, value, value.businessId, [
      value.processInstanceKey,
      value.predecessorKey,
    ]);
    if (holder === undefined) return grantBusinessId(processing, value);
    processing.newEvent('BUSINESS_ID_CLAIM', 'ENQUEUED', value);
    sendAfterBatch(processing, claimCommand('DENY', value));
    verifyHolder(processing, holder, value);
  },
};

export const releaseBusinessId: CommandHandler<'BUSINESS_ID_CLAIM'> = {
  process(processing, { value }) {
    processing.newEvent('BUSINESS_ID_CLAIM', 'RELEASED', value);
    passBusinessIdOn(processing, value);
  },
};
