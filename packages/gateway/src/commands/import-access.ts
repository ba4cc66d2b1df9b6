/**
 * Access checks for imports and exports (ADR 213). An import bypasses all permissions, and an export reads every variable, so
 * both require `AUTHORIZATION.CREATE`, with which a caller could grant itself any permission anyway.
 */
import { hasAccessToTenant, type ImportEntry } from '@grevy/protocol';
import type { Caller } from '../caller.js';
import type { CommandServices, UnaryCommand } from '../command.js';
import { permissionDenied } from '../errors.js';
import { isConfinedToOwnTenants } from '../identity/management-rules.js';

export function administratorCommand<Request, Result>(
  execute: (request: Request, caller: Caller, services: CommandServices) => Promise<Result>,
): UnaryCommand<Request, Result> {
  return {
    permission: 'AUTHORIZATION.CREATE',
    execute: async (request, caller, services) => {
      if (isConfinedToOwnTenants(caller.access)) throw lacksTenant();
      return execute(request, caller, services);
    },
  };
}

/**
 * Checks that the caller belongs to the tenant of every entry.
 * @throws GrpcError (PERMISSION_DENIED) if not
 */
export function requireTenantsOf({ access }: Caller, entries: readonly ImportEntry[]): void {
  if (access.tenants.kind === 'all') return;
  for (const { value } of entries) {
    // Entries without a tenant ID are skipped. Each belongs to an element instance, whose own entry is checked.
    const owned = 'value' in value ? value.value : value;
    if ('tenantId' in owned && !hasAccessToTenant(access, owned.tenantId)) throw lacksTenant();
  }
}

/**
 * Checks that the caller belongs to all these tenants.
 * @throws GrpcError (PERMISSION_DENIED) if not
 */
export function requireTenants({ access }: Caller, tenantIds: readonly string[]): void {
  if (!tenantIds.every((tenantId) => hasAccessToTenant(access, tenantId))) throw lacksTenant();
}

/** Returns the error for a caller who lacks a tenant. It names no tenant, because the caller must not learn which ones exist. */
function lacksTenant(): Error {
  return permissionDenied(
    'Expected the administrator to belong to the default tenant, and to every tenant that has or gets definitions or messages',
  );
}
