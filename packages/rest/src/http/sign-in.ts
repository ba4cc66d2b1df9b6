/** What operations and the directory of people know of a caller who has proved who it is. */
import {
  claimsOf,
  type GatewayServices,
  type Identified,
  type Role,
  roleOf,
  type RoleSettings,
  textsInClaim,
} from '@grevy/gateway';
import { ALL_PERMISSIONS, memoize, type Permissions } from '@grevy/protocol';
import type { SignIn } from '../call.js';

export interface Credentials {
  readonly identified: Identified;
  /** The verified token; undefined after a sign-in with a password. */
  readonly token?: string | undefined;
  /** Of a browser's session at an issuer. */
  readonly idToken?: string | undefined;
}

export interface TokenClaimSettings {
  /** What callers may do by their tokens; undefined: everything. */
  readonly roles?: RoleSettings | undefined;
  /** The claim of a token with the groups of its user; `groups` by default. */
  readonly groupsClaim?: string;
}

/** @param token was verified; undefined for a caller with a password */
export function signInOf(
  { sender, profile, permissions = ALL_PERMISSIONS }: Identified,
  token: string | undefined,
  { roles, groupsClaim = 'groups' }: TokenClaimSettings,
): SignIn {
  const claims = token === undefined ? {} : claimsOf(token);
  return {
    token,
    claims,
    userName: sender?.name,
    groups: profile?.groupIds ?? textsInClaim(claims, groupsClaim),
    role: profile === undefined ? roleOf(claims, roles) : nearestRole(permissions),
    profile,
  };
}

/** @param startedAtMs only for a session that has just begun */
export function rememberPerson(
  { identified, token, idToken }: Credentials,
  { people }: Pick<GatewayServices, 'people'>,
  settings: TokenClaimSettings,
  startedAtMs?: number,
): void {
  const { sender, tenants = [] } = identified;
  if (token === undefined || sender?.kind !== 'user') return;
  people.remember(token + (idToken ?? ''), () => ({
    username: sender.name,
    claims: claimsOf(token),
    idClaims: idToken === undefined ? undefined : claimsOf(idToken),
    groupIds: signInOf(identified, token, settings).groups,
    tenantIds: tenants,
    startedAtMs,
  }));
}

/** Only tells the pages what to offer. The permissions themselves decide what is allowed. */
const nearestRole = memoize((permissions: Permissions): Role => {
  if (permissions.kind === 'all' || permissions.grants.RESOURCE?.CREATE !== undefined) return 'admin';
  const granted = Object.values(permissions.grants).flatMap((scopes) => Object.keys(scopes));
  return granted.some((name) => !name.startsWith('READ') && name !== 'ACCESS') ? 'operator' : 'viewer';
});
