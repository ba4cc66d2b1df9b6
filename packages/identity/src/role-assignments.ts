/**
 * Encodes the assignment of a predefined ("ready") role to an owner, as partition 1 stores it (ADR 205). It is stored as an
 * authorization with a special resource type.
 */
import {
  type AuthorizationValue,
  type IdentityEntity,
  ROLE_ASSIGNMENT_TYPE,
  ROLE_SCOPE_KINDS,
  subjectOfAuthorization,
  VALUE_TYPES,
} from '@grevy/protocol';
import type { RoleAssignment } from './identity-data.js';
import { grantsOfReadyRole, isReadyRoleId } from './ready-roles.js';

/** An assignment with any role name, since a log may name a role that only a newer version knows. */
type AnyAssignment = Omit<RoleAssignment, 'role'> & { readonly role: string };

export function entityOfAssignment({ ownerType, ownerId, role, scope }: AnyAssignment): IdentityEntity {
  const value = VALUE_TYPES.AUTHORIZATION.value.create({
    ownerType,
    ownerId,
    resourceType: ROLE_ASSIGNMENT_TYPE,
    resourceId: scope.id,
    resourcePropertyName: `${role} ${scope.kind}`,
  });
  return { type: 'AUTHORIZATION', value };
}

/** Decodes a role assignment. Returns undefined for any other entity, and for a role that this version does not know. */
export function assignmentOfEntity({ type, value }: IdentityEntity): RoleAssignment | undefined {
  if (type !== 'AUTHORIZATION' || value.resourceType !== ROLE_ASSIGNMENT_TYPE) return undefined;
  const { ownerType, ownerId, resourceId: id, resourcePropertyName } = value;
  const [role = '', kindName] = resourcePropertyName.split(' ');
  const kind = ROLE_SCOPE_KINDS.find((each) => each === kindName);
  if (kind === undefined || !isReadyRoleId(role)) return undefined;
  return { ownerType, ownerId, role, scope: { kind, id } };
}

/** Expands an assignment into ordinary authorizations. Several of them may be for the same resource. */
export function authorizationsOfAssignment(assignment: RoleAssignment): readonly AuthorizationValue[] {
  const { ownerType, ownerId, role, scope } = assignment;
  return grantsOfReadyRole(role, scope).map(({ resourceType, resource, permissions }) =>
    VALUE_TYPES.AUTHORIZATION.value.create({
      ownerType,
      ownerId,
      resourceType,
      ...(resourceType === 'USER_TASK' ? { resourcePropertyName: resource } : { resourceId: resource }),
      permissionTypes: permissions,
    }),
  );
}

/** Merges the authorizations that have the same owner and resource. The result is keyed by `subjectOfAuthorization`. */
export function mergedAuthorizations(
  authorizations: readonly AuthorizationValue[],
): ReadonlyMap<string, AuthorizationValue> {
  const merged = new Map<string, AuthorizationValue>();
  for (const value of authorizations) {
    const subject = subjectOfAuthorization(value);
    const earlier = merged.get(subject) ?? value;
    const permissionTypes = [...new Set([...earlier.permissionTypes, ...value.permissionTypes])];
    merged.set(subject, { ...earlier, permissionTypes });
  }
  return merged;
}
