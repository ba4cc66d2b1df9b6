/** What a partition has to know about requesters and clerks, and only the identity data can tell (ADR 205). */
import { type Authorization, grantsOfReadyRole, type RoleAssignment, TASK_LIST_ROLES } from '@grevy/identity';

type Owner = Pick<Authorization, 'ownerType' | 'ownerId'>;

/**
 * The authorizations of one caller, reduced to the permissions that it has only as a requester or a clerk. A role's permissions
 * are merged into its owner's authorizations, so one that this owner was also granted by itself counts as the role's.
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
  // An ID of a user task that happens to be `assignee` is not that property.
  if ('id' in resource && resourceType === 'USER_TASK')
    return `${resourceType} ${permission} ID ${resource.id}`;
  return `${resourceType} ${permission} ${'id' in resource ? resource.id : resource.property}`;
}

function ownedBy({ ownerType, ownerId }: Owner, right: string): string {
  return JSON.stringify([ownerType, ownerId, right]);
}
