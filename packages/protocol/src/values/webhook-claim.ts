/** WEBHOOK_CLAIM (ADR 160): the tenant that gets the requests to a webhook. Only partition 1 has these records. */
import type { Infer } from '../schema/description.js';
import { command, event } from '../schema/intents.js';
import { object } from '../schema/object.js';

export const WEBHOOK_CLAIM_PARTITION_ID = 1;

export const webhookClaim = object((field) => ({
  /** A hash of the webhook's ID. The ID itself is not stored, because it may be a secret. */
  webhook: field.string(''),
  /** A hash that identifies the connector runtime. It is the same for all replicas of the runtime. */
  claimant: field.string(''),
  /** The tenant that owns the webhook. It is empty if an operator has to choose one. */
  owner: field.string(''),
}));
export type WebhookClaimValue = Infer<typeof webhookClaim>;

export const webhookClaimIntents = {
  /**
   * Proposes a tenant as the owner of the webhook. The proposal is ignored if an owner is already stored for the same webhook and
   * connector runtime.
   */
  CLAIM: command(0),
  MOVE: command(1),
  CLAIMED: event(2),
} as const;
