/** Reads the claims of a token, and derives from them who the caller is. */
import type { Sender } from '@grevy/protocol';
import { tryParseJson } from '@grevy/protocol/try-parse-json';
import { valuesInClaim } from './claim-path.js';
import { trustedValuesInClaim } from './unverified-email.js';

/** Matches the scheme `Bearer`. Scheme names are case-insensitive (RFC 9110, §11.1). */
const BEARER = /^bearer +/i;

/** The token in an `authorization` header. */
export function bearerTokenOf(authorization: string): string {
  return authorization.replace(BEARER, '');
}

/** Decodes the claims of a JWT without checking its signature, so the token must already be verified. */
export function claimsOf(verifiedToken: string): object {
  const [, payload = ''] = verifiedToken.split('.');
  const claims = tryParseJson(Buffer.from(payload, 'base64url').toString());
  return typeof claims === 'object' && claims !== null ? claims : {};
}

/** The strings in a claim that gives groups, roles or tenants. The claim may be a list or a single string. */
export function textsInClaim(claims: object, path: string): readonly string[] {
  return trustedValuesInClaim(claims, path).filter((value) => typeof value === 'string');
}

/** Returns the value of a claim if it is exactly one non-empty string, and undefined otherwise. */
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

/**
 * The claims that can name a user, and in `CLIENT_CLAIMS` those that can name a client. `upn`, `unique_name` and `appid` are from
 * Entra ID's v1 tokens, and `cid` is from Okta.
 */
const USER_CLAIMS = ['preferred_username', 'upn', 'unique_name'];
const CLIENT_CLAIMS = ['client_id', 'azp', 'appid', 'cid'];

/** Returns the user or client that a token identifies in the mode `identity`, or undefined if no claim names a caller. */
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
 * Whether a token belongs to a person, even though it also names the client that requested it. Two signs occur only in people's
 * tokens: an `scp` claim that is a single string (Entra ID), and a subject of the form `<connection>|<id>` (Auth0).
 */
export function isMarkedAsPerson(claims: object): boolean {
  const hasDelegatedScopes = typeof Reflect.get(claims, 'scp') === 'string';
  return (hasDelegatedScopes || textInClaim(claims, 'sub')?.includes('|') === true) && hasOwnSubject(claims);
}

/**
 * Whether the token's subject is a person or other party, and not the OAuth client itself. A token for the client itself has one
 * of these subjects: the client id (RFC 9068, §2.2), `<client>@clients` (Auth0), or a service account (Keycloak).
 */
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

/**
 * Whether the token has the scope `openid`, which suggests that it belongs to a person. Some providers grant this scope to
 * clients too. The result may therefore choose the name that is recorded for the caller, but must never affect permissions.
 */
function hasScopeOfSignIn(claims: object): boolean {
  const scopes = ['scope', 'scp'].flatMap((name) => textsInClaim(claims, name));
  return scopes.some((text) => text.split(' ').includes('openid'));
}

function firstText(claims: object, names: readonly string[]): string | undefined {
  return names.map((name) => textInClaim(claims, name)).find((text) => text !== undefined);
}
