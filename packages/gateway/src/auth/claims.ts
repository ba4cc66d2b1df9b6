/** What the claims of a token say. */
import type { Sender } from '@grevy/protocol';
import { valuesInClaim } from './claim-path.js';
import { trustedValuesInClaim } from './unverified-email.js';

/** `Bearer` in any case, as names of schemes are (RFC 9110, §11.1). */
const BEARER = /^bearer +/i;

/** The token in an `authorization` header. */
export function bearerTokenOf(authorization: string): string {
  return authorization.replace(BEARER, '');
}

/** Checks no signature: only for tokens that were verified before. */
export function claimsOf(verifiedToken: string): object {
  const [, payload = ''] = verifiedToken.split('.');
  try {
    const claims: unknown = JSON.parse(Buffer.from(payload, 'base64url').toString());
    return typeof claims === 'object' && claims !== null ? claims : {};
  } catch {
    return {};
  }
}

/** The strings in a claim that gives groups, roles or tenants. The claim may be a list or a single string. */
export function textsInClaim(claims: object, path: string): readonly string[] {
  return trustedValuesInClaim(claims, path).filter((value) => typeof value === 'string');
}

/** Undefined unless the claim has exactly one text, and that is not empty. */
export function textInClaim(claims: object, path: string): string | undefined {
  const [value, ...others] = valuesInClaim(claims, path);
  return typeof value === 'string' && value !== '' && others.length === 0 ? value : undefined;
}

/** Whether Entra ID has left the groups out of the token, because there are too many. */
export function omitsGroups(claims: object): boolean {
  const isReferenced = ['groups', 'roles'].some(
    (name) => textInClaim(claims, `_claim_names.${name}`) !== undefined,
  );
  return isReferenced || valuesInClaim(claims, 'hasgroups').some((value) => String(value) === 'true');
}

/** Keycloak's usernames for the service accounts of clients. */
const USER_OF_CLIENT = /^service-account-/;

/** Entra ID's tokens of version 1 have `upn`, `unique_name` and `appid`, and Okta's have `cid`. */
const USER_CLAIMS = ['preferred_username', 'upn', 'unique_name'];
const CLIENT_CLAIMS = ['client_id', 'azp', 'appid', 'cid'];

/** Whose token it is, in the mode `identity`; undefined if no claim names anybody. */
export function senderOf(claims: object): Sender | undefined {
  const user = usernameInClaims(claims);
  if (user !== undefined && !USER_OF_CLIENT.test(user)) return { kind: 'user', name: user };
  const client = firstText(claims, CLIENT_CLAIMS);
  const isForPerson = isMarkedAsPerson(claims) || (hasOwnSubject(claims) && hasScopeOfSignIn(claims));
  if (client !== undefined && !isForPerson) return { kind: 'client', name: client };
  const subject = textInClaim(claims, 'sub');
  return subject === undefined ? undefined : { kind: 'user', name: subject };
}

/**
 * A person's token also names the client that has asked for it. These signs are in people's tokens only: Entra ID's `scp`, which is
 * one text where other providers have a list, and Auth0's subjects `<connection>|<id>`.
 */
export function isMarkedAsPerson(claims: object): boolean {
  const hasDelegatedScopes = typeof Reflect.get(claims, 'scp') === 'string';
  return (hasDelegatedScopes || textInClaim(claims, 'sub')?.includes('|') === true) && hasOwnSubject(claims);
}

/** A client is the subject of its own token (RFC 9068, §2.2), with Auth0 as `<client>@clients`, with Keycloak as a service account. */
function hasOwnSubject(claims: object): boolean {
  const subject = textInClaim(claims, 'sub');
  if (subject === undefined || subject.endsWith('@clients')) return false;
  if (CLIENT_CLAIMS.some((name) => textInClaim(claims, name) === subject)) return false;
  return !isServiceAccount(claims);
}

export function isServiceAccount(claims: object): boolean {
  return Object.hasOwn(claims, 'clientHost') || USER_OF_CLIENT.test(usernameInClaims(claims) ?? '');
}

/** The name that a person types to sign in at the provider. */
export function usernameInClaims(claims: object): string | undefined {
  return firstText(claims, USER_CLAIMS);
}

/** Some providers also grant `openid` to clients, so it is good enough for a name in a record, but not for rights. */
function hasScopeOfSignIn(claims: object): boolean {
  const scopes = ['scope', 'scp'].flatMap((name) => textsInClaim(claims, name));
  return scopes.some((text) => text.split(' ').includes('openid'));
}

function firstText(claims: object, names: readonly string[]): string | undefined {
  return names.map((name) => textInClaim(claims, name)).find((text) => text !== undefined);
}
