/**
 * Keeps a browser's bearer token in a cookie, because an `EventSource` cannot send headers. Scripts cannot read the cookie, and
 * browsers do not send it with requests from other sites.
 */
import type { IncomingHttpHeaders } from 'node:http';
import { badRequest } from '../problem.js';
import { joinedCookie, MAX_SPLIT_COOKIE_LENGTH, splitCookie } from '../sign-in/cookies.js';
import type { PublicAddress } from './public-address.js';

const NAME = 'grevy-token';

/**
 * Returns the cookies that store a token in the browser. An empty token deletes them.
 * @throws Problem if a browser could not store the token
 */
export function tokenCookies(token: string, headers: IncomingHttpHeaders, address: PublicAddress): string[] {
  if (token.length <= MAX_SPLIT_COOKIE_LENGTH) return splitCookie(NAME, token, headers, address);
  throw badRequest(
    `A token in cookies may have ${MAX_SPLIT_COOKIE_LENGTH} characters, but has ${token.length}.`,
  );
}

/** Returns the `authorization` header, or else an equivalent value built from the token cookie. */
export function authorizationOf(headers: IncomingHttpHeaders): string | undefined {
  const token = headers.authorization === undefined ? joinedCookie(headers, NAME) : undefined;
  return token === undefined ? headers.authorization : `Bearer ${token}`;
}
