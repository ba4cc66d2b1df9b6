/** The permission that an operation needs, how it is compared with what a caller was granted, and the words of a refusal (spec 32 §4). */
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

/** A type of resource with one of its permissions, such as `BATCH.READ`. */
export type Permission = { [Type in ResourceType]: `${Type}.${PermissionOn<Type>}` }[ResourceType];

/** One of them is enough. Refusals name the first. */
export type AnyPermission = readonly [Permission, ...Permission[]];

export type GrantedPermissions = Extract<Permissions, { readonly kind: 'granted' }>;

export type RequiredPermission =
  /** Every caller who is signed in may do it. */
  | 'none'
  /** It is checked before the work begins. */
  | Permission
  | AnyPermission
  | PerResource;

/** It is compared with each resource that the work touches: by the read model, by a partition, or by the operation itself. */
export interface PerResource {
  /** Those that the work looks at. Refusals name the first. */
  readonly perResource: AnyPermission;
}

export function perResource(...permissions: AnyPermission): PerResource {
  return { perResource: permissions };
}

export function isPerResource(required: RequiredPermission): required is PerResource {
  return typeof required === 'object' && 'perResource' in required;
}

/** Splitting a name for each check would make new strings, which are slow as the keys of properties. */
const PARTS = new Map<Permission, readonly [ResourceType, PermissionType]>();

export function partsOfPermission(permission: Permission): readonly [ResourceType, PermissionType] {
  let parts = PARTS.get(permission);
  // The type `Permission` is made of these two.
  if (parts === undefined)
    PARTS.set(permission, (parts = permission.split('.') as [ResourceType, PermissionType]));
  return parts;
}

export function scopeOfPermission(permissions: Permissions, permission: Permission): Scope {
  return scopeOf(permissions, ...partsOfPermission(permission));
}

/** Without an id, the permission must hold for every resource of its type. */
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

/** Undefined if the permission holds for every resource. */
export function permittedIds(
  permissions: Permissions,
  permission: Permission,
): readonly string[] | undefined {
  return isPermitted(permissions, permission)
    ? undefined
    : scopeOfPermission(permissions, permission).resourceIds;
}

/**
 * The permission for which a call is refused before its work begins; undefined if it may begin. No task is known at that
 * point, so a permission on user tasks counts for whichever of them it is granted.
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

/** The same caller with exactly these permissions. */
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

/** The permissions that allow the whole API: all but those that the caller has only as a requester or a clerk (ADR 205). */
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
  return (
    `Insufficient permissions to perform operation '${permissionType}' on resource '${resourceType}', ` +
    `required resource identifiers are one of '[${ids}]'`
  );
}

export function unauthorizedReadReason(permission: Permission): string {
  const [resourceType, permissionType] = partsOfPermission(permission);
  return `Unauthorized to perform operation '${permissionType}' on resource '${resourceType}'`;
}
