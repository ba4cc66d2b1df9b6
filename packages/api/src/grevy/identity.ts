/** What the admin page and the command line need besides the identity operations of 8.9. */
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

/** The scope `all` has the ID `*`. */
const roleScopes = listOf(object({ kind: choice(...ROLE_SCOPE_KINDS), id: text }));

const heldReadyRole = object({
  ...ownerQuery,
  role: choice(...READY_ROLE_IDS),
  scopes: roleScopes,
  /** False if some of its permissions have been removed one by one. */
  isComplete: flag,
});

export type HeldReadyRole = Result<typeof heldReadyRole>;

export const heldReadyRoles = object({ items: listOf(heldReadyRole) });

/** Without any of the lists, a grant is for all processes, and a revocation takes the whole role. */
export const readyRoleRequest = object({
  ...ownerQuery,
  role: choice(...READY_ROLE_IDS),
  processes: optional(listOf(text)),
  decisions: optional(listOf(text)),
  messages: optional(listOf(text)),
});

/** The list is empty if everything was as requested already. */
export const readyRoleChange = object({ changedScopes: roleScopes });

export type ReadyRoleChange = Result<typeof readyRoleChange>;

export const passwordChange = object({ currentPassword: text, newPassword: text });

export const securitySettings = object({
  /** `identity` stands for the settings of 8.3. */
  method: choice('none', 'identity', 'basic', 'oidc'),
  isApiProtected: flag,
  checksPermissions: flag,
  checksTenants: flag,
  storesUsers: flag,
  /** The claim that replaces the stored members of groups. */
  groupsClaim: nullable(text),
  /** Those that apply to the caller. */
  ownMemberships: memberships,
  ownReadyRoles: listOf(heldReadyRole),
});

export type SecuritySettings = Result<typeof securitySettings>;

/** What an owner has, by itself and through its groups and roles. */
export const ownerAccess = object({
  memberships,
  authorizations: listOf(authorizationResource.searchResult),
  readyRoles: listOf(heldReadyRole),
  /** Whether groups, roles or tenants are left out because the caller may not read them. */
  isIncomplete: flag,
});

export type OwnerAccess = Result<typeof ownerAccess>;
