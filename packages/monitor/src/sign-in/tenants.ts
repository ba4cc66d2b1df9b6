/** Hooks that pick the tenant for filters, commands and new entities, based on the signed-in user's tenants. */
import type { SignedInUser } from '@grevy/api';
import { useContext } from 'preact/hooks';
import { DEFAULT_TENANT } from '../address.js';
import { CurrentUser } from './permissions.js';

/**
 * Returns the tenant id to put into a search filter, or into a CLI command that the user can copy. Returns undefined for the
 * default tenant, which can be left out unless the user has several tenants.
 */
export function useNamedTenant(tenantId: string | undefined): string | undefined {
  const tenantIds = useContext(CurrentUser)?.tenantIds ?? [];
  return tenantId !== DEFAULT_TENANT || tenantIds.length > 1 ? tenantId : undefined;
}

/** The default tenant, or the first tenant of a user who lacks the default one. */
export function useProposedTenant(): string {
  const tenantIds = useContext(CurrentUser)?.tenantIds ?? [];
  return tenantIds.includes(DEFAULT_TENANT) ? DEFAULT_TENANT : (tenantIds[0] ?? DEFAULT_TENANT);
}

export function lacksTenant(user: SignedInUser | null | undefined): boolean {
  return user?.tenantIds.length === 0;
}
