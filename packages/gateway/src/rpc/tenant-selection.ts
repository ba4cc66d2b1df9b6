/** Reads which tenants an ActivateJobs or StreamActivatedJobs request selects. */
import { invalidArgument } from '../errors.js';
import { TenantFilter } from '../grpc/messages.js';
import type { TenantSelection } from '../tenants.js';

/**
 * Returns whether a request asks for the tenants that it lists, or for those that are assigned to the caller.
 * @throws GrpcError if `tenantFilter` has an unknown value, which a newer client can send
 */
export function tenantSelectionOf(request: {
  readonly tenantFilter: number;
  readonly tenantIds: readonly string[];
}): TenantSelection {
  const { tenantFilter, tenantIds } = request;
  if (tenantFilter === TenantFilter.PROVIDED) return { tenantFilter: 'PROVIDED', tenantIds };
  if (tenantFilter === TenantFilter.ASSIGNED) return { tenantFilter: 'ASSIGNED', tenantIds };
  throw invalidArgument(`Expected tenantFilter to be PROVIDED or ASSIGNED, but it was ${tenantFilter}`);
}
