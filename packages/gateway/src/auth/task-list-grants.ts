/**
 * Finds the permissions that a caller has only through the roles `requester` and `clerk`. A partition needs to know them, but
 * only the gateway has the identity data (ADR 205).
 */
import { type Authorization, grantsOfReadyRole, type RoleAssignment, TASK_LIST_ROLES } from '@grevy/identity';

type Owner = Pick<Authorization, 'ownerType' | 'ownerId'>;

/**
 * Returns the part of a caller's authorizations that comes only from the roles `requester` and `clerk`. A user or group may also
 * have been granted the same permission directly. That cannot be detected, because both grants are stored in one authorization,
 * so it counts as coming from the role.
 */
export function taskListAuthorizations(
  authorizations: readonly Authorization[],
  assignments: readonly RoleAssignment[],
): readonly Authorization[] {
  const limited = rightsOfRoles(assignments.filter(({ role }) => TASK_LIST_ROLES.includes(role)));
  if (limited.size === 0) return [];
  for (const right of rightsOfRoles(assignments.filter(({ role }) => !TASK_LIST_ROLES.includes(role))))
    limited.delete(right);
  const unlimited = new Set(
    authorizations.flatMap((each) =>
      each.permissionTypes
        .map((permission) => rightIn(each, permission))
        .filter((right) => !limited.has(ownedBy(each, right))),
    ),
  );
  return authorizations
    .map((each) => ({
      ...each,
      permissionTypes: each.permissionTypes.filter((permission) => !unlimited.has(rightIn(each, permission))),
    }))
    .filter(({ permissionTypes }) => permissionTypes.length > 0);
}

function rightsOfRoles(assignments: readonly RoleAssignment[]): Set<string> {
  return new Set(
    assignments.flatMap((each) =>
      grantsOfReadyRole(each.role, each.scope).flatMap(({ resourceType, resource, permissions }) =>
        permissions.map((permission) => ownedBy(each, `${resourceType} ${permission} ${resource}`)),
      ),
    ),
  );
}

function rightIn({ resourceType, resource }: Authorization, permission: string): string {
  // The prefix `ID` keeps a permission for a user task with the id `assignee` apart from a permission by the task property
  // `assignee`.
  if ('id' in resource && resourceType === 'USER_TASK')
    return `${resourceType} ${permission} ID ${resource.id}`;
  return `${resourceType} ${permission} ${'id' in resource ? resource.id : resource.property}`;
}

function ownedBy({ ownerType, ownerId }: Owner, right: string): string {
  return JSON.stringify([ownerType, ownerId, right]);
}
