/** What this server checks, and what a user, a client, a group, a role or a mapping rule may do (spec 32 §3). */
import { ownerAccess, ownerQuery, securitySettings } from '@grevy/api';
import { areUsersStored, holdingsOf, isApiProtected, isConfinedToOwnTenants } from '@grevy/gateway';
import type { Membership } from '@grevy/identity';
import type { OwnerType } from '@grevy/protocol';
import type { Call } from '../../call.js';
import { heldRolesOf } from '../../identity/held-roles.js';
import { authorizationResult, isVisible, mayReadIdentity } from '../../identity/identity-kinds.js';
import { groupsClaimOf, ownHoldingsOf } from '../../identity/own-holdings.js';
import { operation } from '../../operation.js';
import { ok } from '../../response.js';

export const IDENTITY_OVERVIEW_OPERATIONS = [
  operation({
    method: 'GET',
    path: '/grevy/identity/security',
    summary: 'What the server checks, and the memberships and ready roles of the caller',
    permission: 'none',
    response: ok(securitySettings),
    handle: async (_request, call) => {
      const { authentication, multiTenancyEnabled } = call.services.gateway.settings;
      const own = await ownHoldingsOf(call);
      return {
        method: authentication.mode,
        isApiProtected: isApiProtected(authentication),
        checksPermissions: call.access.permissions.kind === 'granted',
        checksTenants: multiTenancyEnabled,
        storesUsers: areUsersStored(authentication),
        groupsClaim: groupsClaimOf(authentication) ?? null,
        ownMemberships: own.memberships.map(membershipResult),
        ownReadyRoles: heldRolesOf(own),
      };
    },
  }),
  operation({
    method: 'GET',
    path: '/grevy/identity/access',
    summary:
      'The memberships, ready roles and authorizations of an owner, including those of its groups and roles',
    permission: 'AUTHORIZATION.READ',
    query: ownerQuery,
    response: ok(ownerAccess),
    handle: async ({ query: { ownerType, ownerId } }, call) => {
      const { access } = call;
      const all = await knownHoldingsOf(ownerType, ownerId, call);
      const mayRead = (type: OwnerType | 'TENANT', id: string): boolean =>
        type === 'CLIENT' || mayReadIdentity(type, id, access);
      const isShown = (type: OwnerType, id: string): boolean =>
        (type === ownerType && id === ownerId) || mayRead(type, id);
      const memberships = all.memberships.filter(
        (each) => mayRead(each.containerType, each.containerId) && isShown(each.memberType, each.memberId),
      );
      const authorizations = all.authorizations.filter(
        (each) =>
          isShown(each.ownerType, each.ownerId) && isVisible('AUTHORIZATION', each.authorizationKey, access),
      );
      return {
        memberships: memberships.map(membershipResult),
        authorizations: authorizations.map(authorizationResult),
        readyRoles: isConfinedToOwnTenants(access)
          ? []
          : heldRolesOf(all).filter((each) => isShown(each.ownerType, each.ownerId)),
        isIncomplete:
          memberships.length < all.memberships.length || authorizations.length < all.authorizations.length,
      };
    },
  }),
];

/**
 * Returns an owner's memberships and authorizations. For a user of an identity provider, they include the groups and mapping
 * rules of the last sign-in.
 */
async function knownHoldingsOf(type: OwnerType, id: string, { access, services }: Call) {
  const { people, settings } = services.gateway;
  const directory = await people.current();
  const rememberedIds = (container: 'GROUP' | 'MAPPING_RULE') =>
    type === 'USER' && mayReadIdentity(type, id, access) ? directory.containersOf([type, id], container) : [];
  const groupIds = groupsClaimOf(settings.authentication) === undefined ? undefined : rememberedIds('GROUP');
  return holdingsOf(directory.data, type, id, groupIds, rememberedIds('MAPPING_RULE'));
}

/** Copies only the public fields, because a stored membership has further ones. */
function membershipResult({ containerType, containerId, memberType, memberId }: Membership): Membership {
  return { containerType, containerId, memberType, memberId };
}
