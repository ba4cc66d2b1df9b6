/** Physical tenants (spec 36 §9): Camunda runs several engines in one installation, and Grevy has only the default one. */

export const DEFAULT_PHYSICAL_TENANT = 'default';

/** The request header that selects a physical tenant, in lower case as servers receive it. */
export const PHYSICAL_TENANT_HEADER = 'camunda-physical-tenant';

/** Returns the reason for rejecting a request for the named physical tenant, or undefined if the name is missing or `default`. */
export function unknownPhysicalTenant(name: string | undefined): string | undefined {
  if (name === undefined || name === '' || name === DEFAULT_PHYSICAL_TENANT) return undefined;
  return `There is no physical tenant '${name}'. Grevy has only '${DEFAULT_PHYSICAL_TENANT}': start a server for each physical tenant, or use tenants.`;
}
