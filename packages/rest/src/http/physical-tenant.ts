/** Requests that name a physical tenant, in their path or in a header (spec 36 §9). */
import type { IncomingHttpHeaders } from 'node:http';
import { PHYSICAL_TENANT_HEADER, unknownPhysicalTenant } from '@grevy/protocol';
import { notFound } from '../problem.js';

const PREFIX = /^\/physical-tenants\/([^/]+)/;

/**
 * Removes the prefix that names a physical tenant from a path.
 * @throws Problem (NOT_FOUND) if the path or the header names a physical tenant other than the default one
 */
export function withoutPhysicalTenant(pathname: string, headers: IncomingHttpHeaders): string {
  const [prefix = '', name] = PREFIX.exec(pathname) ?? [];
  const unknown =
    unknownPhysicalTenant(name) ?? unknownPhysicalTenant(headers[PHYSICAL_TENANT_HEADER]?.toString());
  if (unknown !== undefined) throw notFound(unknown);
  return pathname.slice(prefix.length);
}
