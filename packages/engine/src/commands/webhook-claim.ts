/**
 * WEBHOOK_CLAIM: stores the first tenant that claims a webhook ID for a connector runtime, and responds with the owner (ADR 160).
 */
import type { CommandHandler } from './handler.js';

export const claimWebhook: CommandHandler<'WEBHOOK_CLAIM'> = {
  process(processing, { intent, value, authorizedTenants }) {
    const claims = processing.state.webhookClaims.of(value.webhook);
    const own = claims.find(({ claimant }) => claimant === value.claimant);
    // A connector runtime whose credentials have changed counts as a new claimant, and may have claimed the webhook before. So
    // its claim is disputed if an earlier claim gave the webhook to a different tenant that this runtime also serves.
    const isDisputed = claims.some(({ owner }) => owner !== value.owner && authorizedTenants.includes(owner));
    const claim =
      intent === 'MOVE' ? value : { ...value, owner: own?.owner ?? (isDisputed ? '' : value.owner) };
    if (own !== undefined) processing.event('WEBHOOK_CLAIM', 'CLAIMED', own.key, claim);
    const key = own?.key ?? processing.newEvent('WEBHOOK_CLAIM', 'CLAIMED', claim);
    processing.respond('WEBHOOK_CLAIM', 'CLAIMED', key, claim);
  },
};
