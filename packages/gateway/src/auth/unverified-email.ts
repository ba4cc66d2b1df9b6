/**
 * Many providers let people enter any e-mail address, so one that is marked as unverified must give no right (spec 32 §2). A missing
 * `email_verified` is no such mark, because providers with managed addresses, such as Entra ID, never send the claim.
 */
import type { IdentityDataSettings } from '../identity/identity-settings.js';
import { lastNameOf, valuesInClaim } from './claim-path.js';

/** Also a nested or namespaced address, such as `$['user']['email']` or `https://example.com/email`. */
const EMAIL_AT_END = /email(?=(?:['"]\s*\])?$)/;

/** Some providers send `email_verified` as a string. */
export function meansVerified(value: unknown): boolean {
  return value === true || (typeof value === 'string' && value.toLowerCase() === 'true');
}

export function isMarkedUnverified(claims: object, path = 'email_verified'): boolean {
  return valuesInClaim(claims, path).some((value) => value !== null && !meansVerified(value));
}

export function isSameAddress(one: unknown, other: unknown): boolean {
  return typeof one === 'string' && typeof other === 'string' && one.toLowerCase() === other.toLowerCase();
}

/** The provider vouches for `sub` even if that looks like an address. */
export function repeatsAddress(path: string, value: unknown, address: unknown): boolean {
  return isSameAddress(value, address) && lastNameOf(path) !== 'sub';
}

/** The values of a claim without an unverified address, which a claim such as `preferred_username` may repeat. */
export function trustedValuesInClaim(claims: object, path: string): readonly unknown[] {
  if (EMAIL_AT_END.test(path) && isMarkedUnverified(claims, path.replace(EMAIL_AT_END, 'email_verified')))
    return [];
  const unverified = isMarkedUnverified(claims) ? valuesInClaim(claims, 'email') : [];
  return valuesInClaim(claims, path).filter(
    (value) => !unverified.some((address) => repeatsAddress(path, value, address)),
  );
}

/** The path of the claim that says whether a value of a claim is verified. Undefined unless the value is the person's address. */
export function markOfAddressIn(claims: object, path: string, value: unknown): string | undefined {
  if (EMAIL_AT_END.test(path)) return path.replace(EMAIL_AT_END, 'email_verified');
  const isAddress = valuesInClaim(claims, 'email').some((address) => repeatsAddress(path, value, address));
  return isAddress ? 'email_verified' : undefined;
}

/** The claims that decide rights. With `ignoresEmailVerified` they have no negative mark, not even a nested or namespaced one. */
export function claimsForRights(claims: object, settings: IdentityDataSettings | undefined): object {
  return settings?.ignoresEmailVerified === true ? withoutNegativeMarks(claims) : claims;
}

/** A positive mark stays, because a mapping rule may ask for it. */
function withoutNegativeMarks(claims: object): object {
  return Object.fromEntries(
    Object.entries(claims).flatMap(([name, value]: [string, unknown]): [string, unknown][] => {
      if (name.endsWith('email_verified')) return [value].flat().every(meansVerified) ? [[name, value]] : [];
      const isNested = typeof value === 'object' && value !== null && !Array.isArray(value);
      return [[name, isNested ? withoutNegativeMarks(value) : value]];
    }),
  );
}
