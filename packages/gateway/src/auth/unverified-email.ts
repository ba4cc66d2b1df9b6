/**
 * Keeps unverified e-mail addresses from granting rights, because many providers let people enter any address (spec 32 §2). An
 * address without `email_verified` counts as verified, because providers with managed addresses, such as Entra ID, never send
 * that claim.
 */
import type { IdentityDataSettings } from '../identity/identity-settings.js';
import { lastNameOf, valuesInClaim } from './claim-path.js';

/** Matches a claim path that ends in `email`, including `$['user']['email']` and `https://example.com/email`. */
const EMAIL_AT_END = /email(?=(?:['"]\s*\])?$)/;

/** Whether a value of `email_verified` means true. Some providers send the value as a string. */
export function meansVerified(value: unknown): boolean {
  return value === true || (typeof value === 'string' && value.toLowerCase() === 'true');
}

export function isMarkedUnverified(claims: object, path = 'email_verified'): boolean {
  return valuesInClaim(claims, path).some((value) => value !== null && !meansVerified(value));
}

export function isSameAddress(one: unknown, other: unknown): boolean {
  return typeof one === 'string' && typeof other === 'string' && one.toLowerCase() === other.toLowerCase();
}

/**
 * Whether a claim's value equals the e-mail address. It is always false for the claim `sub`, which the provider vouches for even
 * if it looks like an address.
 */
export function repeatsAddress(path: string, value: unknown, address: unknown): boolean {
  return isSameAddress(value, address) && lastNameOf(path) !== 'sub';
}

/**
 * Returns the values of a claim, except an unverified e-mail address, which can also appear in claims such as
 * `preferred_username`.
 */
export function trustedValuesInClaim(claims: object, path: string): readonly unknown[] {
  if (EMAIL_AT_END.test(path) && isMarkedUnverified(claims, path.replace(EMAIL_AT_END, 'email_verified')))
    return [];
  const unverified = isMarkedUnverified(claims) ? valuesInClaim(claims, 'email') : [];
  return valuesInClaim(claims, path).filter(
    (value) => !unverified.some((address) => repeatsAddress(path, value, address)),
  );
}

/**
 * If a claim's value is the person's e-mail address, returns the path of the matching `email_verified` claim; otherwise
 * undefined.
 */
export function markOfAddressIn(claims: object, path: string, value: unknown): string | undefined {
  if (EMAIL_AT_END.test(path)) return path.replace(EMAIL_AT_END, 'email_verified');
  const isAddress = valuesInClaim(claims, 'email').some((address) => repeatsAddress(path, value, address));
  return isAddress ? 'email_verified' : undefined;
}

/**
 * Returns the claims from which rights are derived. With `ignoresEmailVerified`, all `email_verified` claims that are not true
 * are removed.
 */
export function claimsForRights(claims: object, settings: IdentityDataSettings | undefined): object {
  return settings?.ignoresEmailVerified === true ? withoutNegativeMarks(claims) : claims;
}

/**
 * Recursively removes the `email_verified` claims that are not true. True ones are kept, because a mapping rule may require them.
 */
function withoutNegativeMarks(claims: object): object {
  return Object.fromEntries(
    Object.entries(claims).flatMap(([name, value]: [string, unknown]): [string, unknown][] => {
      if (name.endsWith('email_verified')) return [value].flat().every(meansVerified) ? [[name, value]] : [];
      const isNested = typeof value === 'object' && value !== null && !Array.isArray(value);
      return [[name, isNested ? withoutNegativeMarks(value) : value]];
    }),
  );
}
