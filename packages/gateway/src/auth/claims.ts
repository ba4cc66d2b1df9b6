/** What the claims of a token say. */
import type { Sender } from '@grevy/protocol';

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

/** The texts in a claim: a list of them, or one. `path` may reach into objects with dots, as in `realm_access.roles`. */
export function textsInClaim(claims: object, path: string): readonly string[] {
  // A claim may have dots in its name, as URLs have.
  const value = ownProperty(claims, path) ?? path.split('.').reduce<unknown>(ownProperty, claims);
  if (typeof value === 'string') return [value];
  return Array.isArray(value) ? value.filter((entry): entry is string => typeof entry === 'string') : [];
}

/** What Keycloak calls the users that it makes for clients. */
const USER_OF_CLIENT = /^service-account-/;

/** Whose token it is; undefined if no claim names anybody. */
export function senderOf(claims: object): Sender | undefined {
  const textOf = (...names: readonly string[]) =>
    names.map((name) => ownProperty(claims, name)).find((value) => typeof value === 'string' && value !== '');
  const user = textOf('preferred_username');
  const client = textOf('client_id', 'azp');
  const subject = textOf('sub');
  if (typeof user === 'string' && !USER_OF_CLIENT.test(user)) return { kind: 'user', name: user };
  // In a token for a client itself it is the subject, or there is none (RFC 9068, §2.2).
  if (typeof client === 'string') return { kind: 'client', name: client };
  return typeof subject === 'string' ? { kind: 'user', name: subject } : undefined;
}

function ownProperty(value: unknown, name: string): unknown {
  return typeof value === 'object' && value !== null && Object.hasOwn(value, name)
    ? Reflect.get(value, name)
    : undefined;
}
