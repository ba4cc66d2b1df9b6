/** Makes an entry of the directory from the claims of a sign-in (OpenID Connect Core 1.0, §5.1). */
import type { MappingRule } from '@grevy/identity';
import type { PersonValue } from '@grevy/protocol';
import { areGroupsClaimed, type AuthenticationSettings } from '../auth/authentication-settings.js';
import { valuesInClaim } from '../auth/claim-path.js';
import { isServiceAccount, textInClaim, usernameInClaims } from '../auth/claims.js';
import { matchesRule } from '../auth/resolve-caller.js';
import { MAX_PERSON_TEXT_LENGTH } from '../limits.js';

export interface ProviderSignIn {
  readonly username: string;
  /** Of the verified token that gives the person's rights. */
  readonly claims: object;
  /** Of the ID token of a browser's session; undefined for a bearer token. */
  readonly idClaims: object | undefined;
  /** When the browser came back from the provider; undefined for a bearer token and for a renewed session. */
  readonly startedAtMs?: number | undefined;
  readonly groupIds: readonly string[];
  readonly tenantIds: readonly string[];
}

interface Context {
  readonly stored: PersonValue | undefined;
  readonly authentication: AuthenticationSettings;
  readonly mappingRules: readonly MappingRule[];
  readonly nowMs: number;
}

/** Without `clientIdClaim`, programs are users too. Their tokens describe nobody, or a service account. */
export function isOfPerson({ claims, idClaims }: ProviderSignIn): boolean {
  if (idClaims !== undefined) return true;
  const description = fullNameIn(claims) ?? usernameInClaims(claims) ?? textInClaim(claims, 'email');
  return description !== undefined && !isServiceAccount(claims);
}

export function personOf(
  signIn: ProviderSignIn,
  { stored, authentication, mappingRules, nowMs }: Context,
): PersonValue {
  const { username, claims, idClaims } = signIn;
  const profile = { ...claims, ...idClaims };
  // A bearer token may have fewer scopes than a session, so it removes no name and no address.
  const kept = idClaims === undefined ? stored : undefined;
  const [issuedAtS] = valuesInClaim(claims, 'iat');
  return {
    username,
    signedInAt: Math.floor(typeof issuedAtS === 'number' ? Math.min(issuedAtS * 1000, nowMs) : nowMs),
    name: oneLine(fullNameIn(profile) ?? (kept?.name || usernameInClaims(profile)) ?? ''),
    ...addressIn([idClaims ?? {}, claims], kept),
    groupIds: areGroupsClaimed(authentication) ? [...new Set(signIn.groupIds)].sort() : [],
    tenantIds: authentication.mode === 'identity' ? [...signIn.tenantIds].sort() : [],
    mappedClaims: mappingRules
      .filter((rule) => matchesRule(rule, claims))
      .map(({ claimName, claimValue }) => ({ claimName, claimValue })),
    leftAt: 0,
  };
}

function fullNameIn(claims: object): string | undefined {
  const parts = ['given_name', 'family_name'].flatMap((name) => textInClaim(claims, name) ?? []);
  return textInClaim(claims, 'name') ?? (parts.join(' ') || undefined);
}

/** People type their own names. */
function oneLine(text: string): string {
  return text
    .slice(0, MAX_PERSON_TEXT_LENGTH)
    .replace(/[\s\p{Cc}\p{Cs}]+/gu, ' ')
    .trim();
}

/** `email_verified` vouches only for the address in the same token. Some providers send that claim as a string. */
function addressIn(
  tokens: readonly object[],
  kept: PersonValue | undefined,
): Pick<PersonValue, 'email' | 'emailStatus'> {
  const [email = kept?.email ?? ''] = tokens.flatMap((claims) => textInClaim(claims, 'email') ?? []);
  if (email.length > MAX_PERSON_TEXT_LENGTH) return { email: '', emailStatus: 'UNKNOWN' };
  const [verified] = tokens
    .filter((claims) => textInClaim(claims, 'email') === email)
    .flatMap((claims) => valuesInClaim(claims, 'email_verified'));
  if (verified === undefined)
    return { email, emailStatus: kept?.email === email ? kept.emailStatus : 'UNKNOWN' };
  return { email, emailStatus: verified === true || verified === 'true' ? 'VERIFIED' : 'UNVERIFIED' };
}
