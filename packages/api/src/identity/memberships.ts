/** Helpers for memberships, which determine how a caller has a role and which removal would end that role (spec 32 §3). */
import type { Membership } from '@grevy/identity';
import type { ContainerType, OwnerType } from '@grevy/protocol';
import { ADMIN_ROLE_ID } from '@grevy/identity/default-identities';
import { type Identity, type IdentityItem, isBuiltIn, isSameIdentity } from './kinds.js';

export function containerOf({ containerType, containerId }: Membership): Identity<ContainerType> {
  return { type: containerType, id: containerId };
}

export function memberOf({ memberType, memberId }: Membership): Identity<OwnerType> {
  return { type: memberType, id: memberId };
}

/** Whether a membership is built in and cannot be removed, like that of a default role in the default tenant. */
export function isBuiltInMembership(container: Identity, member: Identity): boolean {
  return isBuiltIn(container) && isBuiltIn(member);
}

/** A deletion of the entity `removed` or, if `from` is set, its removal from that group, role or tenant. */
export interface Removal {
  readonly removed: Identity;
  readonly from?: Identity;
}

/**
 * Whether the removal would take the admin role away from the caller.
 * @param own all memberships that apply to the caller
 */
export function endsAdminRole(own: readonly Membership[], { removed, from }: Removal): boolean {
  const isEnded = (membership: Membership): boolean =>
    from === undefined
      ? [memberOf(membership), containerOf(membership)].some((each) => isSameIdentity(each, removed))
      : isSameIdentity(memberOf(membership), removed) && isSameIdentity(containerOf(membership), from);
  const isLost = (container: Identity): boolean => {
    const ways = own.filter((each) => isSameIdentity(containerOf(each), container));
    return ways.length > 0 && ways.every((each) => isEnded(each) || isLost(memberOf(each)));
  };
  return isLost({ type: 'ROLE', id: ADMIN_ROLE_ID });
}

/**
 * Whether an edit may take the admin role away from the caller, because it changes what a mapping rule compares. Only the caller's
 * token shows whether the rule still matches.
 */
export function mayEndAdminRole(
  own: readonly Membership[],
  edited: Identity,
  before: IdentityItem,
  after: IdentityItem,
): boolean {
  const changesClaim = ['claimName', 'claimValue'].some((name) => before[name] !== after[name]);
  return changesClaim && endsAdminRole(own, { removed: edited });
}

const WAY_BACK = 'Only another administrator, or initial data and a restart, can give it back';

export const OWN_ADMIN_WARNING = `This ends your own role admin. ${WAY_BACK}`;

export const OWN_RULE_WARNING = `This ends your own role admin, unless your token has the new claim and value too. ${WAY_BACK}`;
