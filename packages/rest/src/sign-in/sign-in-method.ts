/** What the two ways to sign in with a browser have in common: with a password, and at an issuer of tokens. */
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
  /** Without the context path. */
  readonly url: Location;
  readonly address: PublicAddress;
  readonly peer: Peer;
}

export interface Session extends Credentials {
  /** The value that the browser's cookie should have from now on. */
  readonly sealed: string;
}

export interface SignInMethod {
  /** Undefined for a request that is none of its own. */
  answer(request: BrowserRequest): Promise<void> | undefined;
  /** Undefined unless the cookie was sealed here and has not expired. It asks no issuer. */
  unseal(sealed: string): Promise<GenuineCookie | undefined>;
  /** The cookie for a browser that has signed out here, but may still be signed in at the issuer. */
  reauthenticationCookie?(address: PublicAddress): string;
  /** The same session for the user's new password. Undefined unless it was sealed for the old one. */
  reseal?(sealed: string, change: ChangedPassword): Promise<string | undefined>;
}

export interface GenuineCookie {
  /** How long a sign-out has to be remembered: from then on, every cookie of the session is refused anyway. */
  readonly forgetAtMs: number;
  /** Undefined if the issuer has ended the session. Rejects if that cannot be told at present. */
  open(): Promise<Session | undefined> | Session;
  /** Ends the session at the issuer too. Resolves to where the browser has to go for that, if anywhere. */
  endAtIssuer?(request: BrowserRequest): Promise<string | undefined>;
}

export function sealedSessionOf(headers: IncomingHttpHeaders): string | undefined {
  return joinedCookie(headers, SESSION);
}

/** @param sealed an empty one deletes the cookies */
export function sessionCookies(sealed: string, { incoming, address }: BrowserRequest): string[] {
  return splitCookie(SESSION, sealed, incoming.request.headers, address);
}

/** A page of this server, whatever a link asks for: nobody is sent to another site from here. */
export function pageOf(to: string | null): string {
  const base = 'http://grevy';
  const address = URL.canParse(to ?? '', base) ? new URL(to ?? '', base) : new URL(base);
  const isPage = address.origin === base && startPageOf(address.pathname) !== undefined;
  return isPage ? address.pathname + address.search : PAGES_ROOT;
}
