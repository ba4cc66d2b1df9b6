/** The interface that both browser sign-in methods implement: with a password, and through a token issuer. */
import type { IncomingHttpHeaders } from 'node:http';
import type { Peer } from '@grevy/gateway';
import type { ChangedPassword } from '@grevy/gateway/commands/change-own-password';
import type { IncomingRequest } from '@grevy/runtime';
import { PAGES_ROOT, startPageOf } from '../http/pages.js';
import type { Location } from '../http/location.js';
import type { PublicAddress } from '../http/public-address.js';
import type { Credentials } from '../http/sign-in.js';
import { joinedCookie, splitCookie } from './cookies.js';

const SESSION = 'grevy-session';

export interface BrowserRequest {
  readonly incoming: IncomingRequest;
  /** The path and query of the request, without the context path. */
  readonly url: Location;
  readonly address: PublicAddress;
  readonly peer: Peer;
}

export interface Session extends Credentials {
  /** The sealed session, which the browser's cookie should contain from now on. */
  readonly sealed: string;
}

export interface SignInMethod {
  /** Handles a request of this sign-in method, and returns undefined for any other request. */
  answer(request: BrowserRequest): Promise<void> | undefined;
  /** Opens a cookie without contacting the issuer. Returns undefined unless the cookie was sealed here and has not expired. */
  unseal(sealed: string): Promise<GenuineCookie | undefined>;
  /** The cookie for a browser that has signed out here, but may still be signed in at the issuer. */
  reauthenticationCookie?(address: PublicAddress): string;
  /** Seals the session again for the user's new password. Returns undefined unless it was sealed for the old password. */
  reseal?(sealed: string, change: ChangedPassword): Promise<string | undefined>;
}

export interface GenuineCookie {
  /** The time until which a sign-out must be remembered. After it, every cookie of the session is rejected anyway. */
  readonly forgetAtMs: number;
  /** Returns the session, or undefined if the issuer has ended it. It rejects if that cannot be determined at present. */
  open(): Promise<Session | undefined> | Session;
  /** Ends the session at the issuer too, as far as that is possible. */
  endAtIssuer?(request: BrowserRequest): Promise<IssuerSignOut>;
}

export interface IssuerSignOut {
  /** Where the browser has to go: to the issuer, or to a page that says why it cannot. */
  readonly location: string | undefined;
  /** Whether the browser keeps its session at the issuer. */
  readonly staysSignedIn: boolean;
}

export function sealedSessionOf(headers: IncomingHttpHeaders): string | undefined {
  return joinedCookie(headers, SESSION);
}

/** Returns the cookies that store a sealed session. An empty string deletes them. */
export function sessionCookies(sealed: string, { incoming, address }: BrowserRequest): string[] {
  return splitCookie(SESSION, sealed, incoming.request.headers, address);
}

/**
 * Returns the page to open after a sign-in. It is always a page of this server, so a link cannot redirect anybody to another
 * site.
 */
export function pageOf(to: string | null): string {
  const base = 'http://grevy';
  const address = URL.canParse(to ?? '', base) ? new URL(to ?? '', base) : new URL(base);
  const isPage = address.origin === base && startPageOf(address.pathname) !== undefined;
  return isPage ? address.pathname + address.search : PAGES_ROOT;
}
