/** Describes an authenticated caller for the operations and for the directory of people. */
import {
  claimsOf,
  type GatewayServices,
  hasClaim,
  type Identified,
  type Role,
  roleOf,
  type RoleSettings,
  textsInClaim,
} from '@grevy/gateway';
import { ALL_PERMISSIONS, memoize, type Permissions } from '@grevy/protocol';
import type { SignIn } from '../call.js';
import { addedClaimsOf, type Supplement } from '../sign-in/claim-sources.js';

const DEFAULT_GROUPS_CLAIM = 'groups';

export interface Credentials {
  readonly identified: Identified;
  /** The verified token; undefined after a sign-in with a password. */
  readonly token?: string | undefined;
  /** The ID token, if the caller has a browser session at an issuer. */
  readonly idToken?: string | undefined;
  readonly supplement?: Supplement | undefined;
}

export interface TokenClaimSettings {
  /** The settings that map tokens to roles. If they are undefined, every caller may do everything. */
  readonly roles?: RoleSettings | undefined;
  /** The claim of a token with the groups of its user; `groups` by default. */
  readonly groupsClaim?: string;
}

export function groupsClaimIn(
  { settings: { authentication } }: Pick<GatewayServices, 'settings'>,
  { groupsClaim = DEFAULT_GROUPS_CLAIM }: TokenClaimSettings,
): string | undefined {
  return authentication.mode === 'oidc' ? authentication.oidc.groupsClaim : groupsClaim;
}

export function signInOf(
  { identified, token, supplement }: Credentials,
  { roles, groupsClaim = DEFAULT_GROUPS_CLAIM }: TokenClaimSettings,
): SignIn {
  const { sender, profile, permissions = ALL_PERMISSIONS } = identified;
  const ofToken = token === undefined ? {} : claimsOf(token);
  const claims = { ...ofToken, ...addedClaimsOf(supplement) };
  return {
    token,
    claims,
    userName: sender?.name,
    groups: profile?.groupIds ?? textsInClaim(claims, groupsClaim),
    role: profile === undefined ? roleOf(ofToken, roles) : nearestRole(permissions),
    profile,
  };
}

/**
 * Records the caller's sign-in in the directory of people.
 * @param startedAtMs the start of the session; it is given only if the session has just begun
 */
export function rememberPerson(
  credentials: Credentials,
  gateway: Pick<GatewayServices, 'people' | 'settings'>,
  settings: TokenClaimSettings,
  startedAtMs?: number,
): void {
  const { identified, token, idToken, supplement } = credentials;
  const { sender, tenants = [] } = identified;
  if (token === undefined || sender?.kind !== 'user') return;
  gateway.people.remember(token + (idToken ?? ''), () => {
    const { claims, groups } = signInOf(credentials, settings);
    const groupsClaim = groupsClaimIn(gateway, settings);
    // A session may lack the ID token, which is left out of a cookie that would be too large.
    const isSession = idToken !== undefined || supplement !== undefined;
    return {
      username: sender.name,
      claims,
      idClaims: isSession ? claimsOf(idToken ?? '') : undefined,
      isIncomplete: supplement?.isComplete !== true,
      groupIds: groupsClaim !== undefined && hasClaim(claims, groupsClaim) ? groups : undefined,
      tenantIds: tenants,
      startedAtMs,
    };
  });
}

/**
 * Returns the role that best matches the permissions. It only tells the pages what to offer, and the permissions decide what is
 * allowed.
 */
const nearestRole = memoize((permissions: Permissions): Role => {
  if (permissions.kind === 'all' || permissions.grants.RESOURCE?.CREATE !== undefined) return 'admin';
  const granted = Object.values(permissions.grants).flatMap((scopes) => Object.keys(scopes));
  return granted.some((name) => !name.startsWith('READ') && name !== 'ACCESS') ? 'operator' : 'viewer';
});
