/**
 * The users, groups, roles and tenants of every scenario. There are few of them, so that models and authorizations often refer to
 * the same ones.
 */
import { DEFAULT_TENANT_ID } from '@grevy/protocol';
import type { Installation } from '../product.js';

/** The callers besides the administrator. Models use them as assignees and candidate users. */
export const USERNAMES = ['ann', 'bob', 'cy', 'dee'] as const;

/**
 * The groups. The second group's name equals the first group's ID, to test that this does not give its members the first group's
 * tasks.
 */
export const GROUPS = [
  { groupId: 'sales', name: 'Sales' },
  { groupId: 'support', name: 'sales' },
] as const;

/** What models use as candidate groups: IDs, a name, and a group that does not exist. */
export const CANDIDATE_GROUPS = ['sales', 'support', 'Sales', 'board'] as const;

export const ROLE_IDS = ['clerk', 'auditor'] as const;

/** The tenants that the first steps of a scenario create if multi-tenancy is enabled. */
export const STORED_TENANT_IDS = ['acme'] as const;

export function tenantIdsOf({ hasTenants }: Installation): readonly string[] {
  return hasTenants ? [DEFAULT_TENANT_ID, ...STORED_TENANT_IDS] : [DEFAULT_TENANT_ID];
}
