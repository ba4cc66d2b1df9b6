/**
 * Describes what a caller may see and change. Every command and every query requires an `Access`, so that none can be made without
 * deciding whose it is: "all tenants" is a case of its own, never a missing list.
 */
import { ALL_PERMISSIONS, type Permissions } from './permissions.js';
import type { Sender } from './record.js';

export type TenantAccess =
  /** Multi-tenancy is disabled, or the server itself is the caller. */
  | { readonly kind: 'all' }
  /** An empty list gives access to nothing. */
  | { readonly kind: 'listed'; readonly tenantIds: readonly string[] };

/** Plain data, so that it can be passed to other threads and brokers. */
export interface Access {
  /** The caller's identity, for the records of their commands; undefined without authentication. */
  readonly sender: Sender | undefined;
  readonly tenants: TenantAccess;
  readonly permissions: Permissions;
  /** Names of the variables whose values the caller must not see, in any case; `*` stands for any characters. See also `masksWith`. */
  readonly maskedVariables: readonly string[];
}

export const ALL_TENANTS: TenantAccess = { kind: 'all' };

/** The access of the server's own work, whose results reach no caller unfiltered. */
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

/** Whose turn and whose share of memory a request uses. All callers without authentication are one owner. */
export function ownerOf({ tenants, sender }: Access): readonly [tenants: string, caller: string] {
  return [
    tenants.kind === 'all' ? '' : tenants.tenantIds.join(),
    sender === undefined ? '' : `${sender.kind} ${sender.name}`,
  ];
}

/** The same access, narrowed to one tenant. It gives access to nothing if that tenant is not one of the caller's. */
export function narrowedToTenant(access: Access, tenantId: string): Access {
  return { ...access, tenants: listedTenants(hasAccessToTenant(access, tenantId) ? [tenantId] : []) };
}

/** Settings are trimmed, so none of their entries begins like this. */
const BY_NAME_ONLY = ' by name only: ';

/**
 * The list for `maskedVariables`. An entry that hides by name only is in it twice: as itself, and with a mark.
 * @param byNameOnly entries of `names`
 */
export function masksWith(names: readonly string[], byNameOnly: readonly string[]): readonly string[] {
  return [...names, ...byNameOnly.map((name) => BY_NAME_ONLY + name)];
}

/**
 * Matches the names of the variables that `maskedVariables` stands for. Its only group captures a name that no other entry matches
 * than those which hide by name only.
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

/** The same tenants with every variable visible, for results that do not reach the caller. */
export function withoutMasks(access: Access): Access {
  return { ...access, maskedVariables: [] };
}

/** The same tenants and masks with every permission, for what belongs to something that the caller was found to be allowed. */
export function withAllPermissions(access: Access): Access {
  return access.permissions.kind === 'all' ? access : { ...access, permissions: ALL_PERMISSIONS };
}
