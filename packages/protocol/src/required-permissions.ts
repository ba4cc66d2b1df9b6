/** Describes the permission that an operation needs, checks it against a caller's grants, and formats the denial (spec 32 §4). */
import {
  ANY_RESOURCE,
  type Grants,
  isInScope,
  type PermissionOn,
  type Permissions,
  type PermissionType,
  type ResourceType,
  type Scope,
  scopeOf,
} from './permissions.js';
import { errorMessageOf } from './error-reason.js';

/** A type of resource with one of its permissions, such as `BATCH.READ`. */
export type Permission = { [Type in ResourceType]: `${Type}.${PermissionOn<Type>}` }[ResourceType];

/** Alternative permissions, any one of which is enough. The error message of a denial names the first. */
export type AnyPermission = readonly [Permission, ...Permission[]];

export type GrantedPermissions = Extract<Permissions, { readonly kind: 'granted' }>;

export type RequiredPermission =
  /** Every authenticated caller may perform the operation. */
  | 'none'
  /** The permission is checked once, before the operation starts. */
  | Permission
  | AnyPermission
  | PerResource;

/**
 * A requirement that is checked for each resource that the operation touches, by the read model, a partition or the operation
 * itself.
 */
export interface PerResource {
  /** The permissions that are checked for each resource. The error message of a denial names the first. */
  readonly perResource: AnyPermission;
}

export function perResource(...permissions: AnyPermission): PerResource {
  return { perResource: permissions };
}

export function isPerResource(required: RequiredPermission): required is PerResource {
  return typeof required === 'object' && 'perResource' in required;
}

/**
 * Caches the two parts of each permission. Splitting on every check would create new strings, which are slow as property keys.
 */
const PARTS = new Map<Permission, readonly [ResourceType, PermissionType]>();

export function partsOfPermission(permission: Permission): readonly [ResourceType, PermissionType] {
  let parts = PARTS.get(permission);
  // The cast is safe, because a `Permission` is always a resource type and a permission type joined by a dot.
  if (parts === undefined)
    PARTS.set(permission, (parts = permission.split('.') as [ResourceType, PermissionType]));
  return parts;
}

export function scopeOfPermission(permissions: Permissions, permission: Permission): Scope {
  return scopeOf(permissions, ...partsOfPermission(permission));
}

/** Whether the caller has the permission on a resource. Without an ID, the caller must have it on every resource of the type. */
export function isPermitted(
  permissions: Permissions,
  permission: Permission,
  resourceId: string = ANY_RESOURCE,
): boolean {
  return permissions.kind === 'all' || isInScope(scopeOfPermission(permissions, permission), resourceId);
}

export function isPermittedAnywhere(permissions: Permissions, permission: Permission): boolean {
  const { resourceIds, properties } = scopeOfPermission(permissions, permission);
  return resourceIds.length + properties.length > 0;
}

/**
 * Returns the IDs of the resources on which the caller has the permission, or undefined if the caller has it on all resources.
 */
export function permittedIds(
  permissions: Permissions,
  permission: Permission,
): readonly string[] | undefined {
  return isPermitted(permissions, permission)
    ? undefined
    : scopeOfPermission(permissions, permission).resourceIds;
}

/**
 * Returns the permission that the caller lacks to start an operation, or undefined if none is missing. The task is not known at
 * that point, so a user task permission counts if it is granted for any task.
 */
export function missingPermission(
  permissions: Permissions,
  required: RequiredPermission,
  resourceId?: string,
): Permission | undefined {
  if (permissions.kind === 'all' || required === 'none' || isPerResource(required)) return undefined;
  const alternatives: AnyPermission = typeof required === 'string' ? [required] : required;
  const holds = (permission: Permission): boolean =>
    permission.startsWith('USER_TASK.')
      ? isPermittedAnywhere(permissions, permission)
      : isPermitted(permissions, permission, resourceId);
  return alternatives.some(holds) ? undefined : alternatives[0];
}

/** Returns a copy of the caller's permissions whose grants are replaced by `scopes`. */
export function withScopes(
  permissions: GrantedPermissions,
  scopes: readonly (readonly [Permission, Scope])[],
): GrantedPermissions {
  const grants: Partial<Record<ResourceType, Partial<Record<PermissionType, Scope>>>> = {};
  for (const [permission, scope] of scopes) {
    const [resourceType, permissionType] = partsOfPermission(permission);
    grants[resourceType] = { ...grants[resourceType], [permissionType]: scope };
  }
  return { ...permissions, grants: grants satisfies Grants };
}

/**
 * Returns the caller's permissions without those that come only from the roles `requester` and `clerk`, which are restricted to
 * the task list (ADR 205).
 */
export function unlimitedPermissions<P extends Permissions>(permissions: P): P | GrantedPermissions {
  if (permissions.kind === 'all' || permissions.taskList === undefined) return permissions;
  const { taskList, ...granted }: GrantedPermissions = permissions;
  const limited = { ...granted, grants: taskList?.grants ?? {} };
  const scopes = Object.entries(granted.grants).flatMap(([resourceType, byPermission]) =>
    Object.entries(byPermission).flatMap(([permissionType, scope]) => {
      const permission = `${resourceType}.${permissionType}` as Permission;
      const removed = scopeOfPermission(limited, permission);
      const removedIds = new Set(removed.resourceIds);
      const resourceIds = scope.resourceIds.filter((id) => !removedIds.has(id));
      const properties = scope.properties.filter((property) => !removed.properties.includes(property));
      return resourceIds.length + properties.length === 0
        ? []
        : [[permission, { resourceIds, properties }] as const];
    }),
  );
  return withScopes(granted, scopes);
}

export function insufficientPermissionsReason(
  permission: Permission,
  resourceId: string = ANY_RESOURCE,
): string {
  const [resourceType, permissionType] = partsOfPermission(permission);
  const ids = [...new Set([ANY_RESOURCE, resourceId])].join(', ');
  return errorMessageOf('CHANGE_FORBIDDEN', permissionType, resourceType, ids);
}

export function unauthorizedReadReason(permission: Permission): string {
  const [resourceType, permissionType] = partsOfPermission(permission);
  return errorMessageOf('READ_FORBIDDEN', permissionType, resourceType);
}
