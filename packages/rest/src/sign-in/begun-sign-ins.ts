/** The cookies of unfinished sign-ins at the issuer. Each sign-in has its own cookie, because every browser tab may begin one. */
import { tryParseJson } from '@grevy/protocol/try-parse-json';
import { MAX_BEGUN_SIGN_INS_LENGTH, SIGN_IN_TIMEOUT_S } from '../limits.js';
import { cookieOf, cookieText } from './cookies.js';
import type { SignInSecrets } from './issuer.js';
import type { BrowserRequest } from './sign-in-method.js';

const OWN_COOKIES = /(?<=^|;\s?)(grevy-sign-in\.[\w-]+)=[^;]*/g;
const nameOf = (state: string) => `grevy-sign-in.${state}`;

export interface Begun extends SignInSecrets {
  /** The page to open after the sign-in. */
  readonly to: string;
}

export function cookiesToBegin(begun: Begun, request: BrowserRequest): string[] {
  const value = Buffer.from(JSON.stringify(begun)).toString('base64url');
  const cookies = [cookie(nameOf(begun.state), value, request)];
  // If the cookies of unfinished sign-ins get too long, the oldest ones are deleted. Browsers send the oldest cookie first (RFC
  // 6265, §5.4), so the order is reversed.
  const others = [...(request.incoming.request.headers.cookie ?? '').matchAll(OWN_COOKIES)].reverse();
  let length = value.length;
  for (const [text, name = ''] of others) {
    length += text.length;
    if (length > MAX_BEGUN_SIGN_INS_LENGTH) cookies.push(cookie(name, '', request));
  }
  return cookies;
}

export function cookieToFinish({ state }: Begun, request: BrowserRequest): string {
  return cookie(nameOf(state), '', request);
}

/** Returns the unfinished sign-in from which the issuer has redirected the browser. The caller must still compare its `state`. */
export function begunOf({ incoming, url }: BrowserRequest): Begun | undefined {
  const { headers } = incoming.request;
  const value = cookieOf(headers, nameOf(url.searchParams.get('state') ?? ''));
  const text = Buffer.from(value ?? '', 'base64url').toString();
  const { state, nonce, verifier, to } = (tryParseJson(text) ?? {}) as Partial<Record<keyof Begun, unknown>>;
  return [state, nonce, verifier, to].every((each) => typeof each === 'string') &&
    /^[\w-]+$/.test(String(state))
    ? { state: String(state), nonce: String(nonce), verifier: String(verifier), to: String(to) }
    : undefined;
}

function cookie(name: string, value: string, { address }: BrowserRequest): string {
  return cookieText(name, { value, sameSite: 'Lax', maxAgeS: SIGN_IN_TIMEOUT_S }, address);
}
