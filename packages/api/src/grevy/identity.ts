/**
 * The schemas of Grevy's own identity operations. The admin page and the command line need them in addition to those of Camunda
 * 8.9.
 */
import { READY_ROLE_IDS } from '@grevy/identity';
import { CONTAINER_TYPES, OWNER_TYPES, ROLE_SCOPE_KINDS } from '@grevy/protocol';
import { authorizationResource } from '../resources/identities.js';
import { listOf, object } from '../schema/composites.js';
import type { Result } from '../schema/result.js';
import { choice, flag, text } from '../schema/scalars.js';
import { nullable, optional } from '../schema/schema.js';

const memberships = listOf(
  object({
    containerType: choice(...CONTAINER_TYPES),
    containerId: text,
    memberType: choice(...OWNER_TYPES),
    memberId: text,
  }),
);

export const ownerQuery = { ownerType: choice(...OWNER_TYPES), ownerId: text };

/** The scopes to which a ready role applies. The scope `all` has the ID `*`. */
const roleScopes = listOf(object({ kind: choice(...ROLE_SCOPE_KINDS), id: text }));

const heldReadyRole = object({
  ...ownerQuery,
  role: choice(...READY_ROLE_IDS),
  scopes: roleScopes,
  /** False if some of the role's permissions have been removed individually. */
  isComplete: flag,
});

export type HeldReadyRole = Result<typeof heldReadyRole>;

export const heldReadyRoles = object({ items: listOf(heldReadyRole) });

/**
 * A request to grant or revoke a ready role. If it has none of the lists, a grant applies to all processes, and a revocation
 * removes the whole role.
 */
export const readyRoleRequest = object({
  ...ownerQuery,
  role: choice(...READY_ROLE_IDS),
  processes: optional(listOf(text)),
  decisions: optional(listOf(text)),
  messages: optional(listOf(text)),
});

/** If a revocation has `confirmedScopes`, it is rejected rather than remove any other scope. */
export const revocationRequest = object({
  ...readyRoleRequest.fields,
  confirmedScopes: optional(roleScopes),
});

/** The scopes that a grant or revocation has changed. The list is empty if no change was needed. */
export const readyRoleChange = object({ changedScopes: roleScopes });

export type ReadyRoleChange = Result<typeof readyRoleChange>;

export const passwordChange = object({ currentPassword: text, newPassword: text });

export const securitySettings = object({
  /** The authentication method. `identity` means authentication with the settings of Zeebe 8.3. */
  method: choice('none', 'identity', 'basic', 'oidc'),
  isApiProtected: flag,
  checksPermissions: flag,
  checksTenants: flag,
  storesUsers: flag,
  /** The name of the token claim that lists a caller's groups. If it is set, stored group memberships are not used. */
  groupsClaim: nullable(text),
  /** The memberships that apply to the caller. */
  ownMemberships: memberships,
  ownReadyRoles: listOf(heldReadyRole),
});

export type SecuritySettings = Result<typeof securitySettings>;

/** The memberships, authorizations and ready roles that an owner has, directly or through its groups and roles. */
export const ownerAccess = object({
  memberships,
  authorizations: listOf(authorizationResource.searchResult),
  readyRoles: listOf(heldReadyRole),
  /** Whether groups, roles or tenants are left out because the caller may not read them. */
  isIncomplete: flag,
});

export type OwnerAccess = Result<typeof ownerAccess>;
