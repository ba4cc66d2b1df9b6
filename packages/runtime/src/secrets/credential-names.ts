/** Decides from the name of a field, a header, a parameter or a secret whether its value is a credential (ADR 157). */
import { MIN_UNIQUE_CHARACTERS } from '../limits.js';

/** Matches the names of credentials. Only the last word counts: `accessToken` is a credential, and `tokenUrl` is not. */
const CREDENTIAL =
  /(pass(word|wd|phrase|code)|secret|token|apikey|credentials?|authorization|authentication|signature|cookie|session ?id| (pass|pwd?|pin|auth|bearer|jwt|sig|session|pat|key))$/;
/** Matches names that only look like credentials: keys of business data, and pagination tokens. */
const IDENTIFIER =
  / (business|cache|correlation|idempotency|issue|message|object|partition|primary|project|public|routing|sort|space) ?key$| (continuation|next|page|sync) ?token$/;
const USER_NAME = / (user|user ?name|login)$/;
const SETTING = / (url|uri|endpoint|host|address|region|id|name|user|username|login)$/;

/** Matches a label that precedes a value, as in `password=`, `"password": "`, `<password>` and `Bearer `. */
const LABEL = /(?:([\w.-]+)\\?["']?\s*(?:[=:>]|%3D)\s*\\?["']?|\b(bearer)(?: |\+|%20))$/i;
const LABEL_CHARACTERS = 64;

export function isCredentialName(name: string): boolean {
  const words = wordsOf(name);
  return CREDENTIAL.test(words) && !IDENTIFIER.test(words);
}

export function isUserName(name: string): boolean {
  return USER_NAME.test(wordsOf(name));
}

/** Returns whether the name denotes an ordinary setting, such as a URL or a host, and not a credential. */
export function isSettingName(name: string): boolean {
  return SETTING.test(wordsOf(name));
}

/**
 * Whether a stored secret is evidently an ordinary setting and not a credential. That is true for a plain base URL, and for a
 * value whose name marks it as a host, user or ID. A URL with a password, a query or a random-looking path segment may be a
 * credential.
 */
export function isSetting(name: string, value: string): boolean {
  if (/hook/i.test(name)) return false;
  const [, path] = /^[a-z][\w+:]*:\/\/[\w.:[\]-]+((?:\/[\w.~/-]*)?)$/i.exec(value) ?? [];
  if (path !== undefined) return !isCredentialName(name) && !path.split('/').some(isGenerated);
  const namesCredential = /secret|token|key|pass|session/i.test(name);
  return isSettingName(name) && !namesCredential && /^[\w.-]+(?:@[\w.-]+|:\d+)?$/.test(value);
}

function isGenerated(segment: string): boolean {
  return segment.length >= MIN_UNIQUE_CHARACTERS && /\d.*\d|[A-Z].*[A-Z]/.test(segment);
}

export function labelBefore(text: string, offset: number): string | undefined {
  const [, name, scheme] = LABEL.exec(text.slice(Math.max(0, offset - LABEL_CHARACTERS), offset)) ?? [];
  return name ?? scheme;
}

/**
 * Splits a name into lower-case words, each preceded by a space. `X-Api-Key`, `xApiKey` and `X_API_KEY_2` all become ` x api
 * key`.
 */
function wordsOf(name: string): string {
  const spaced = name.slice(-LABEL_CHARACTERS).replace(/([a-z])([A-Z])/g, '$1 $2');
  return ` ${spaced
    .toLowerCase()
    .replace(/[^a-z]+/g, ' ')
    .trim()}`;
}
