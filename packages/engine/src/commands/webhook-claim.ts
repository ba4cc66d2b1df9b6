/**
 * WEBHOOK_CLAIM: stores the first tenant that claims a webhook ID for a connector runtime, and responds with the owner (ADR 160).
 */
import type { CommandHandler } from './handler.js';

export const claimWebhook: CommandHandler<'WEBHOOK_CLAIM'> = {
  process(processing, { intent, value, authorizedTenants }) {
    const claims = processing.state.webhookClaims.of(value.webhook);
    const own = claims.find(({ claimant }) => claimant === value.claimant);
    // A connector runtime with new credentials counts as a new claimant, although it may have claimed this webhook before. Such
    // an earlier claim may have chosen another of the runtime's tenants as the owner. If any claim did so, the new claim is
    // disputed, and gets no owner.
    const isDisputed = claims.some(({ owner }) => owner !== value.owner && authorizedTenants.includes(owner));
    const claim =
      intent === 'MOVE' ? value : { ...value, owner: own?.owner ?? (isDisputed ? '' : value.owner) };
    if (own !== undefined) processing.event('WEBHOOK_CLAIM', 'CLAIMED', own.key, claim);
    const key = own?.key ?? processing.newEvent('WEBHOOK_CLAIM', 'CLAIMED', claim);
    processing.respond('WEBHOOK_CLAIM', 'CLAIMED', key, claim);
  },
};
