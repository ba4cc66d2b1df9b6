/**
 * Describes what a caller may see and change. Every command and query requires an `Access`, so none can be made without stating
 * its caller. Access to all tenants is an explicit case, never a missing list.
 */
import { ALL_PERMISSIONS, type Permissions } from './permissions.js';
import type { Sender } from './record.js';

export type TenantAccess =
  /** Multi-tenancy is disabled, or the server itself is the caller. */
  | { readonly kind: 'all' }
  /** The caller may access only the listed tenants. An empty list gives access to nothing. */
  | { readonly kind: 'listed'; readonly tenantIds: readonly string[] };

/**
 * A caller's identity, tenants, permissions and masks. It is plain data, so that it can be passed to other threads and brokers.
 */
export interface Access {
  /** The caller's identity, for the records of their commands; undefined without authentication. */
  readonly sender: Sender | undefined;
  readonly tenants: TenantAccess;
  readonly permissions: Permissions;
  /**
   * The names of the variables whose values the caller must not see. Matching ignores case, and `*` is a wildcard. See also
   * `masksWith`.
   */
  readonly maskedVariables: readonly string[];
}

export const ALL_TENANTS: TenantAccess = { kind: 'all' };

/** Unrestricted access for the server's internal work, whose results must be filtered before a caller sees them. */
export const FULL_ACCESS: Access = {
  sender: undefined,
  tenants: ALL_TENANTS,
  permissions: ALL_PERMISSIONS,
  maskedVariables: [],
};

export function listedTenants(tenantIds: readonly string[]): TenantAccess {
  return { kind: 'listed', tenantIds };
}

export function hasAccessToTenant({ tenants }: Access, tenantId: string): boolean {
  return tenants.kind === 'all' || tenants.tenantIds.includes(tenantId);
}

/**
 * Returns the tenants and the caller under which a request's use of CPU time and memory is accounted. All unauthenticated callers
 * count as one caller.
 */
export function ownerOf({ tenants, sender }: Access): readonly [tenants: string, caller: string] {
  return [
    tenants.kind === 'all' ? '' : tenants.tenantIds.join(),
    sender === undefined ? '' : `${sender.kind} ${sender.name}`,
  ];
}

/** Returns the access narrowed to one tenant. The result gives access to nothing if the caller does not have that tenant. */
export function narrowedToTenant(access: Access, tenantId: string): Access {
  return { ...access, tenants: listedTenants(hasAccessToTenant(access, tenantId) ? [tenantId] : []) };
}

/**
 * The prefix for a mask that hides a variable by its name, but not copies of its value elsewhere. The leading space prevents
 * collisions, because the masks from the settings are trimmed.
 */
const BY_NAME_ONLY = ' by name only: ';

/**
 * Builds the list for `maskedVariables`.
 * @param byNameOnly the entries of `names` that hide a variable, but not copies of its value elsewhere. Each is listed a second
 * time with the prefix `BY_NAME_ONLY`.
 */
export function masksWith(names: readonly string[], byNameOnly: readonly string[]): readonly string[] {
  return [...names, ...byNameOnly.map((name) => BY_NAME_ONLY + name)];
}

/**
 * Returns a pattern that matches the names of masked variables. Some variables are masked "by name only": their value is not
 * hidden where it also occurs elsewhere. The pattern's only capture group matches those names.
 */
export function patternOfMaskedNames(masks: readonly string[]): RegExp {
  const isMarked = (entry: string) => entry.startsWith(BY_NAME_ONLY);
  const byNameOnly = masks.filter(isMarked).map((entry) => entry.slice(BY_NAME_ONLY.length));
  const others = masks.filter((entry) => !isMarked(entry) && !byNameOnly.includes(entry));
  const group = byNameOnly.length === 0 ? [] : [`(${byNameOnly.map(patternOfName).join('|')})`];
  return new RegExp(`^(?:${[...others.map(patternOfName), ...group].join('|')})$`, 'i');
}

function patternOfName(name: string): string {
  return name
    .split('*')
    .map((part) => part.replace(/[\\^$.*+?()[\]{}|/-]/g, '\\$&'))
    .join('[^]*');
}

/** Returns the access without its masks, for results that the caller never sees. */
export function withoutMasks(access: Access): Access {
  return { ...access, maskedVariables: [] };
}

/**
 * Returns the access with all permissions, but the same tenants and masks. It is used for data that belongs to an entity whose
 * permission check has already passed.
 */
export function withAllPermissions(access: Access): Access {
  return access.permissions.kind === 'all' ? access : { ...access, permissions: ALL_PERMISSIONS };
}
