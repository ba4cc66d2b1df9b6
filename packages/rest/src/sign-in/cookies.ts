/** Cookies of people who sign in with a browser. Scripts can read none of them. */
import type { IncomingHttpHeaders } from 'node:http';
import type { PublicAddress } from '../http/public-address.js';
import { COOKIE_PART_LENGTH, MAX_COOKIE_PARTS } from '../limits.js';

/** The most characters that `splitCookie` takes. */
export const MAX_SPLIT_COOKIE_LENGTH = COOKIE_PART_LENGTH * MAX_COOKIE_PARTS;

interface Cookie {
  /** The value of the cookie. An empty value deletes the cookie. */
  readonly value: string;
  /** A `Lax` cookie is also sent when a link from another site is followed, such as the redirect back from the issuer. */
  readonly sameSite: 'Strict' | 'Lax';
  /** The lifetime in seconds. If it is undefined, the cookie lasts until the browser is closed. */
  readonly maxAgeS?: number;
}

export function cookieText(name: string, cookie: Cookie, { basePath, isEncrypted }: PublicAddress): string {
  const { value, sameSite } = cookie;
  const maxAgeS = value === '' ? 0 : cookie.maxAgeS;
  return [
    `${name}=${value}`,
    `Path=${basePath === '' ? '/' : basePath}`,
    'HttpOnly',
    `SameSite=${sameSite}`,
    ...(maxAgeS === undefined ? [] : [`Max-Age=${maxAgeS}`]),
    ...(isEncrypted ? ['Secure'] : []),
  ].join('; ');
}

/** Returns the value of a cookie, or undefined if it is missing or empty. */
export function cookieOf({ cookie }: IncomingHttpHeaders, name: string): string | undefined {
  const value = cookie
    ?.split(';')
    .map((each) => each.trim())
    .find((each) => each.startsWith(`${name}=`))
    ?.slice(name.length + 1);
  return value === '' ? undefined : value;
}

/**
 * Splits a long value over the cookies `name`, `name.1` and so on, because browsers drop a cookie of more than 4 KB. Parts that
 * are no longer needed are deleted.
 * @param value an empty value deletes all parts
 */
export function splitCookie(
  name: string,
  value: string,
  headers: IncomingHttpHeaders,
  address: PublicAddress,
): string[] {
  return partNamesOf(name).flatMap((partName, index) => {
    const part = value.slice(index * COOKIE_PART_LENGTH, (index + 1) * COOKIE_PART_LENGTH);
    const isNeeded = index === 0 || part !== '' || cookieOf(headers, partName) !== undefined;
    return isNeeded ? [cookieText(partName, { value: part, sameSite: 'Strict' }, address)] : [];
  });
}

/** Reassembles a value that `splitCookie` has split over several cookies. Returns undefined if the request has no such cookie. */
export function joinedCookie(headers: IncomingHttpHeaders, name: string): string | undefined {
  if (headers.cookie === undefined) return undefined;
  let value = '';
  for (const partName of partNamesOf(name)) {
    const part = cookieOf(headers, partName) ?? '';
    value += part;
    if (part.length < COOKIE_PART_LENGTH) break;
  }
  return value === '' ? undefined : value;
}

function partNamesOf(name: string): readonly string[] {
  return Array.from({ length: MAX_COOKIE_PARTS }, (_, index) => (index === 0 ? name : `${name}.${index}`));
}
