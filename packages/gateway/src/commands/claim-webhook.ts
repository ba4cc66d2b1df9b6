/**
 * Asks which tenant owns a webhook ID. The request may also propose a tenant, which becomes the owner if there is none yet.
 * Ownership is stored separately for each caller (ADR 160).
 */
import { createHash } from 'node:crypto';
import {
  isPermittedAnywhere,
  listedTenants,
  NO_KEY,
  perResource,
  WEBHOOK_CLAIM_PARTITION_ID,
} from '@grevy/protocol';
import { authorize } from '../authorize.js';
import type { UnaryCommand } from '../command.js';

export interface ClaimWebhook {
  readonly webhookId: string;
  readonly tenantId?: string | undefined;
  readonly tenantIds?: readonly string[] | undefined;
  readonly isMove: boolean;
}

/**
 * The permission to claim a webhook path for a tenant. A claim is stored per caller and affects no other caller, so the
 * permission of a job worker is enough.
 */
const WORKS_ON_JOBS = 'PROCESS_DEFINITION.UPDATE_PROCESS_INSTANCE';

export const claimWebhook: UnaryCommand<ClaimWebhook, { readonly tenantId: string | null }> = {
  permission: perResource(WORKS_ON_JOBS),
  execute: async ({ webhookId, tenantId, tenantIds, isMove }, caller, { commands, tenants }) => {
    const { access } = caller;
    if (!isPermittedAnywhere(access.permissions, WORKS_ON_JOBS)) authorize(access, WORKS_ON_JOBS);
    const value = {
      webhook: hashOf(webhookId),
      claimant: hashOf([access.sender?.kind, access.sender?.name, tenantIds?.toSorted()]),
      owner: tenantId === undefined ? '' : tenants.ofRequest('ClaimWebhook', tenantId, access),
    };
    const served = tenants.authorizedFor(access).filter((each) => tenantIds?.includes(each) !== false);
    const claimed = await commands.sendTo(
      WEBHOOK_CLAIM_PARTITION_ID,
      { valueType: 'WEBHOOK_CLAIM', intent: isMove ? 'MOVE' : 'CLAIM', key: NO_KEY, value },
      { gone: caller.gone, access: { ...access, tenants: listedTenants(served) } },
    );
    return { tenantId: claimed.value.owner || null };
  },
};

function hashOf(value: unknown): string {
  return createHash('sha256').update(JSON.stringify(value)).digest('base64url');
}
