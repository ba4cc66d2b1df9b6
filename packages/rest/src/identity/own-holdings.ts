/** The memberships and authorizations of the caller, including those of its groups, roles and mapping rules (spec 32 §3). */
import { type AuthenticationSettings, holdingsOfCaller } from '@grevy/gateway';
import type { IdentityData } from '@grevy/identity';
import type { Call } from '../call.js';

export async function ownHoldingsOf(
  call: Call,
): Promise<Pick<IdentityData, 'memberships' | 'authorizations' | 'roleAssignments'>> {
  const { signIn, access, services } = call;
  if (signIn?.profile === undefined || access.sender === undefined)
    return { memberships: [], authorizations: [], roleAssignments: [] };
  const hasGroupsClaim = groupsClaimOf(services.gateway.settings.authentication) !== undefined;
  const groupIds = hasGroupsClaim ? signIn.profile.groupIds : undefined;
  const principal = { sender: access.sender, claims: signIn.claims, groupIds };
  return holdingsOfCaller(await services.gateway.identity.current(), principal);
}

export function groupsClaimOf(authentication: AuthenticationSettings): string | undefined {
  return authentication.mode === 'oidc' ? authentication.oidc.groupsClaim : undefined;
}
