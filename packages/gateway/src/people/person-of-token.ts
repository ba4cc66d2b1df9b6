/** Builds an entry for the directory of people from the claims of a sign-in (OpenID Connect Core 1.0, §5.1). */
import type { MappingRule } from '@grevy/identity';
import type { PersonValue } from '@grevy/protocol';
import { areGroupsClaimed, type AuthenticationSettings } from '../auth/authentication-settings.js';
import { hasClaim, valuesInClaim } from '../auth/claim-path.js';
import { isServiceAccount, textInClaim, usernameInClaims } from '../auth/claims.js';
import { matchesRule } from '../auth/resolve-caller.js';
import { claimsForRights, meansVerified } from '../auth/unverified-email.js';
import type { IdentityDataSettings } from '../identity/identity-settings.js';
import { MAX_PERSON_TEXT_LENGTH } from '../limits.js';

export interface ProviderSignIn {
  readonly username: string;
  /** The claims that give the person's rights. */
  readonly claims: object;
  /** The claims of the ID token of a browser session; undefined for a bearer token. */
  readonly idClaims: object | undefined;
  /** When the browser returned from the sign-in at the provider; undefined for a bearer token and for a renewed session. */
  readonly startedAtMs?: number | undefined;
  /** Whether claims may be missing, because one of the session's sources of claims did not respond. */
  readonly isIncomplete?: boolean;
  /** The group ids in the groups claim; undefined if that claim is missing. */
  readonly groupIds: readonly string[] | undefined;
  readonly tenantIds: readonly string[];
}

interface Context {
  readonly stored: PersonValue | undefined;
  readonly authentication: AuthenticationSettings;
  readonly identityData: IdentityDataSettings | undefined;
  readonly mappingRules: readonly MappingRule[];
  readonly nowMs: number;
}

/**
 * Whether a sign-in belongs to a person and not to a program. Unless `clientIdClaim` is configured, programs sign in as users
 * too. So a token is taken as a program's if it belongs to a service account, or has no name, username or e-mail address.
 */
export function isOfPerson({ claims, idClaims }: ProviderSignIn): boolean {
  if (idClaims !== undefined) return true;
  const description = fullNameIn(claims) ?? usernameInClaims(claims) ?? textInClaim(claims, 'email');
  return description !== undefined && !isServiceAccount(claims);
}

export function personOf(
  signIn: ProviderSignIn,
  { stored, authentication, identityData, mappingRules, nowMs }: Context,
): PersonValue {
  const { username, claims, idClaims } = signIn;
  const profile = { ...claims, ...idClaims };
  // A bearer token may have fewer scopes and therefore lack some claims. For those claims, the person's stored values are kept.
  // Only a browser sign-in with a complete set of claims replaces all stored values.
  const kept = idClaims === undefined || signIn.isIncomplete === true ? stored : undefined;
  const keptClaims = kept?.mappedClaims.filter(({ claimName }) => !hasClaim(claims, claimName)) ?? [];
  const isKept = ({ claimName, claimValue }: MappingRule) =>
    keptClaims.some((each) => each.claimName === claimName && each.claimValue === claimValue);
  const compared = claimsForRights(claims, identityData);
  const [issuedAtS] = valuesInClaim(claims, 'iat');
  return {
    username,
    signedInAt: Math.floor(typeof issuedAtS === 'number' ? Math.min(issuedAtS * 1000, nowMs) : nowMs),
    name: oneLine(fullNameIn(profile) ?? (kept?.name || usernameInClaims(profile)) ?? ''),
    ...addressIn([idClaims ?? {}, claims], kept),
    groupIds: areGroupsClaimed(authentication) ? [...new Set(signIn.groupIds ?? kept?.groupIds)].sort() : [],
    tenantIds: authentication.mode === 'identity' ? [...signIn.tenantIds].sort() : [],
    mappedClaims: mappingRules
      .filter((rule) => matchesRule(rule, compared) || isKept(rule))
      .map(({ claimName, claimValue }) => ({ claimName, claimValue })),
    leftAt: 0,
  };
}

function fullNameIn(claims: object): string | undefined {
  const parts = ['given_name', 'family_name'].flatMap((name) => textInClaim(claims, name) ?? []);
  return textInClaim(claims, 'name') ?? (parts.join(' ') || undefined);
}

/** Truncates a name and removes its line breaks and control characters, because people can enter any text as their name. */
function oneLine(text: string): string {
  return text
    .slice(0, MAX_PERSON_TEXT_LENGTH)
    .replace(/[\s\p{Cc}\p{Cs}]+/gu, ' ')
    .trim();
}

/** Returns a person's e-mail address and its status. `email_verified` counts only if it is in the same token as the address. */
function addressIn(
  tokens: readonly object[],
  kept: PersonValue | undefined,
): Pick<PersonValue, 'email' | 'emailStatus'> {
  const [email = kept?.email ?? ''] = tokens.flatMap((claims) => textInClaim(claims, 'email') ?? []);
  if (email.length > MAX_PERSON_TEXT_LENGTH) return { email: '', emailStatus: 'UNKNOWN' };
  const marks = tokens
    .filter((claims) => textInClaim(claims, 'email') === email)
    .flatMap((claims) => valuesInClaim(claims, 'email_verified'))
    .filter((mark) => mark !== null);
  if (marks.length === 0) return { email, emailStatus: kept?.email === email ? kept.emailStatus : 'UNKNOWN' };
  return { email, emailStatus: marks.every(meansVerified) ? 'VERIFIED' : 'UNVERIFIED' };
}
