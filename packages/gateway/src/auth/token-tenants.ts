/** The tenants of a caller, from the claims of its token and the mapping in the settings. */
import type { JWTPayload } from 'jose';
import type { TenantSettings } from './authentication-settings.js';
import { textsInClaim } from './claims.js';

/** Claims that name a caller, in the order in which they are looked up. */
const CALLER_CLAIMS = ['client_id', 'azp', 'sub'] as const;

/** Returns the caller's tenant ids from the token and the settings together, or undefined if there are none. */
export function tenantsOfToken(
  claims: JWTPayload,
  { claim, ofClients }: TenantSettings,
): readonly string[] | undefined {
  const tenants = new Set([...textsInClaim(claims, claim), ...tenantsInMapping(claims, ofClients)]);
  return tenants.size === 0 ? undefined : [...tenants];
}

function tenantsInMapping(claims: JWTPayload, ofClients: TenantSettings['ofClients']): readonly string[] {
  for (const name of CALLER_CLAIMS) {
    const caller = claims[name];
    if (typeof caller === 'string' && Object.hasOwn(ofClients, caller)) return ofClients[caller] ?? [];
  }
  return [];
}
