/** The ready roles, and the requests that grant and revoke them (spec 32 §5). */
import type { OwnerType } from '@grevy/protocol';
import {
  type ChosenScopes,
  type ReadyRoleId,
  type RoleScope,
  SCOPE_LISTS,
} from '@grevy/identity/ready-roles';
import type { HeldReadyRole } from '../grevy/identity.js';
import type { Identity } from './kinds.js';

export * from '@grevy/identity/ready-roles';

export const READY_ROLES_PATH = '/grevy/ready-roles';
export const REVOCATION_PATH = `${READY_ROLES_PATH}/revocation`;

export function ownerOfRole({ ownerType, ownerId }: HeldReadyRole): Identity<OwnerType> {
  return { type: ownerType, id: ownerId };
}

/**
 * Returns the body of a request that grants or revokes a ready role.
 * @throws RangeError if `scopes` is empty, because a request without scopes would apply to everything
 */
export function bodyOfReadyRole(
  role: ReadyRoleId,
  owner: Identity<OwnerType>,
  scopes: readonly RoleScope[],
): object {
  if (scopes.length === 0) throw new RangeError('Expected at least one scope of the ready role');
  const lists: ChosenScopes = Object.fromEntries(
    SCOPE_LISTS.flatMap(([kind, list]) => {
      const ids = scopes.filter((scope) => scope.kind === kind).map(({ id }) => id);
      return ids.length === 0 ? [] : [[list, ids]];
    }),
  );
  return { role, ownerType: owner.type, ownerId: owner.id, ...lists };
}

/** The note that is shown after the name of a role whose owner has lost some of its permissions. */
export const INCOMPLETE_ROLE = 'Some of its permissions were removed. Grant it again to restore them.';
