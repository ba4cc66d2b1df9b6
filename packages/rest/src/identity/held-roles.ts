/** Lists which predefined ("ready") roles each user, group or other owner has, in the form that the API returns (spec 32 §5). */
import type { HeldReadyRole } from '@grevy/api';
import { grantsOfReadyRole, type IdentityData, READY_ROLE_IDS, type RoleAssignment } from '@grevy/identity';

type Holdings = Pick<IdentityData, 'authorizations' | 'roleAssignments'>;

/** Returns one item for each predefined ("ready") role that a user, group or other owner has. */
export function heldRolesOf({ authorizations, roleAssignments }: Holdings): readonly HeldReadyRole[] {
  const granted = new Set(
    authorizations.flatMap(({ ownerType, ownerId, resourceType, resource, permissionTypes }) =>
      permissionTypes.map((permission) =>
        JSON.stringify([
          ownerType,
          ownerId,
          resourceType,
          'id' in resource ? resource.id : resource.property,
          permission,
        ]),
      ),
    ),
  );
  const hasAllPermissions = ({ ownerType, ownerId, role, scope }: RoleAssignment): boolean =>
    grantsOfReadyRole(role, scope).every(({ resourceType, resource, permissions }) =>
      permissions.every((each) =>
        granted.has(JSON.stringify([ownerType, ownerId, resourceType, resource, each])),
      ),
    );
  const held = new Map<string, HeldReadyRole>();
  for (const assignment of roleAssignments) {
    const { ownerType, ownerId, role, scope } = assignment;
    const id = JSON.stringify([ownerType, ownerId, role]);
    const { scopes = [], isComplete = true } = held.get(id) ?? {};
    held.set(id, {
      ownerType,
      ownerId,
      role,
      scopes: [...scopes, scope],
      isComplete: isComplete && hasAllPermissions(assignment),
    });
  }
  return [...held.values()].sort((a, b) => READY_ROLE_IDS.indexOf(a.role) - READY_ROLE_IDS.indexOf(b.role));
}
