/** Physical tenants (spec 36 §9): Camunda runs several engines in one installation, and Grevy has only the default one. */

export const DEFAULT_PHYSICAL_TENANT = 'default';

/** In lower case, as servers get it. */
export const PHYSICAL_TENANT_HEADER = 'camunda-physical-tenant';

/** Why a request for this physical tenant is rejected; undefined if it names none, or the default one. */
export function unknownPhysicalTenant(name: string | undefined): string | undefined {
  if (name === undefined || name === '' || name === DEFAULT_PHYSICAL_TENANT) return undefined;
  return `There is no physical tenant '${name}'. Grevy has only '${DEFAULT_PHYSICAL_TENANT}': start a server for each physical tenant, or use tenants.`;
}
