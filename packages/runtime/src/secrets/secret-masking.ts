/**
 * Masks secrets for the gateway and the connectors, by two rules (ADR 157). In an error message, every occurrence of a secret is
 * masked, unless the secret is very short. A result is business data, which masking could corrupt. There, the more a credential
 * resembles ordinary text, the fewer of its occurrences are masked.
 */
import { unescape } from 'node:querystring';
import { MAX_BASIC_USER_CHARACTERS, MIN_MASKED_PART_CHARACTERS, MIN_UNIQUE_CHARACTERS } from '../limits.js';
import { isCredentialName, labelBefore } from './credential-names.js';
import { base64OccurrencesIn, type Occurrence, occurrencesIn } from './secret-finder.js';

export { MIN_MASKED_PART_CHARACTERS, MIN_UNIQUE_CHARACTERS };

export interface MaskedSecret {
  readonly value: string;
  readonly replacement: string;
  /**
   * Whether the secret is a setting, such as a base URL or a user name. In a result, a setting is not masked inside a longer
   * string.
   */
  readonly isSetting?: boolean;
}

interface Replacement {
  readonly from: number;
  readonly until: number;
  readonly text: string;
}

const WORD_CHARACTER = /[A-Za-z\d\u00c0-\u024f]/;
/**
 * Matches an escape such as `%20` or `\n` at the end of a text. Such an escape separates words, although it ends in a letter or a
 * digit.
 */
const ENDING_ESCAPE = /(?:%(?:25)?[\dA-Fa-f]{2}|\\[nrt]|\\u[\dA-Fa-f]{4})$/;
const LONGEST_ESCAPE = 6;

/**
 * `WHOLE_BASE64` matches a string that consists only of Base64, which may be URL-encoded. `BASIC_CREDENTIALS` matches `Basic`
 * followed by Base64, in which JSON may have escaped the slashes.
 */
const WHOLE_BASE64 = /^[\w+/=%-]+$/;
const BASIC_CREDENTIALS = /(Basic(?: +|\+|%20))([\w+/%-]+(?:\\\/[\w+%-]*){0,99}={0,2})/gi;
/**
 * The maximum length of the Base64 text for one character of a secret. A character has up to 3 bytes, URL encoding before Base64
 * makes them 9, Base64 makes those 12, and URL encoding afterwards makes them 36.
 */
const MAX_BASE64_PER_CHARACTER = 36;

/** Masks the secrets in an error message or a log line. */
export function withoutSecrets(text: string, secrets: readonly MaskedSecret[]): string {
  const found = secrets
    .filter(({ value }) => value.length >= MIN_MASKED_PART_CHARACTERS)
    .flatMap(({ value, replacement }) =>
      [...occurrencesIn(text, value), ...base64OccurrencesIn(text, value)].map(({ from, until }) => ({
        from,
        until,
        text: replacement,
      })),
    );
  return replaced(text, found);
}

/**
 * Masks the credentials in a string that is part of a result. A Base64-encoded credential is masked only if it is the whole
 * string or follows the word `Basic`. Masking inside other Base64 text would corrupt tokens and files.
 */
export function withoutCredentials(text: string, secrets: readonly MaskedSecret[]): string {
  const whole = secrets.find(({ value }) => value === text) ?? secretInWholeBase64(text, secrets);
  return whole?.replacement ?? withoutEchoes(text, secrets);
}

/**
 * Masks the credentials that occur within a string. Unlike `withoutCredentials`, it has no special rule for a string that
 * consists of nothing but a credential.
 */
export function withoutEchoes(text: string, secrets: readonly MaskedSecret[]): string {
  const echoes = secrets
    .filter(({ isSetting }) => isSetting !== true)
    .flatMap(({ value, replacement }) =>
      occurrencesIn(text, value)
        .filter((occurrence) => isEcho(text, occurrence, value))
        .map(({ from, until }) => ({ from, until, text: replacement })),
    );
  return replaced(text, [...echoes, ...basicCredentialsIn(text, secrets)]);
}

/**
 * Returns whether a number in a result should be masked because it equals a credential. A short number is masked only in a field
 * that is named like a credential, because an amount may equal a PIN by chance.
 */
export function isEchoedNumber(digits: string, fieldName: string): boolean {
  return !isOrdinary(digits) || isCredentialName(fieldName);
}

/** Whether business data may have the value by chance: it is very short, or looks like a word or a number. */
export function isOrdinary(value: string): boolean {
  if (value.length >= MIN_UNIQUE_CHARACTERS) return false;
  return value.length < MIN_MASKED_PART_CHARACTERS || /^(\p{L}\p{Ll}*|\p{Lu}+|\d+)$/u.test(value);
}

function isEcho(text: string, { from, until, isComplete }: Occurrence, credential: string): boolean {
  // A long credential is masked only if the whole of it occurs in the text. A matching prefix is not enough, because different
  // tokens from one issuer begin alike.
  if (credential.length >= MIN_UNIQUE_CHARACTERS) return isComplete;
  const before = text.slice(Math.max(0, from - LONGEST_ESCAPE), from).replace(ENDING_ESCAPE, ' ');
  if (WORD_CHARACTER.test(before.slice(-1) + (text[until] ?? ''))) return false;
  if (!isOrdinary(credential)) return true;
  if (text.slice(from, until) !== credential) return credential.length >= MIN_MASKED_PART_CHARACTERS;
  return isCredentialName(labelBefore(text, from) ?? '') || isPasswordOfUrl(text, from, until);
}

function isPasswordOfUrl(text: string, from: number, until: number): boolean {
  const before = text.slice(Math.max(0, from - MAX_BASIC_USER_CHARACTERS), from);
  return text[until] === '@' && /:\/\/[^\s/:@]*:$/.test(before);
}

function basicCredentialsIn(text: string, secrets: readonly MaskedSecret[]): readonly Replacement[] {
  return [...text.matchAll(BASIC_CREDENTIALS)].flatMap(({ 0: all, 1: scheme = '', 2: token = '', index }) => {
    const login = decoded(token);
    const secret = preferringCredentials(secrets).find(({ value }) =>
      value.length < MIN_UNIQUE_CHARACTERS
        ? isPartOfLogin(login, value)
        : occurrencesIn(login, value).length > 0,
    );
    if (secret === undefined) return [];
    return { from: index + scheme.length, until: index + all.length, text: secret.replacement };
  });
}

function secretInWholeBase64(text: string, secrets: readonly MaskedSecret[]): MaskedSecret | undefined {
  const candidates = secrets.filter(
    ({ value: { length } }) =>
      length >= MIN_MASKED_PART_CHARACTERS &&
      length < text.length &&
      text.length <= (length + MAX_BASIC_USER_CHARACTERS) * MAX_BASE64_PER_CHARACTER,
  );
  if (candidates.length === 0 || !WHOLE_BASE64.test(text)) return undefined;
  const login = decoded(text);
  return preferringCredentials(candidates).find(({ value }) => isPartOfLogin(login, value));
}

/** Whether the secret is all of the text, or the user or the password of `user:password`. */
function isPartOfLogin(login: string, secret: string): boolean {
  return occurrencesIn(login, secret).some(({ from, until, isComplete }) => {
    const [before, after] = [login.slice(0, from), login.slice(until)];
    return (
      isComplete && (before === '' ? /^(?::\S*)?$/.test(after) : after === '' && /^[^\n":]*:$/.test(before))
    );
  });
}

function preferringCredentials(secrets: readonly MaskedSecret[]): readonly MaskedSecret[] {
  return [...secrets].sort((one, other) => Number(one.isSetting === true) - Number(other.isSetting === true));
}

/** Decodes Base64 to a string with one character per byte (Latin-1). `occurrencesIn` can find secrets in that form. */
function decoded(base64: string): string {
  return Buffer.from(unescape(base64), 'base64').toString('latin1');
}

/** Applies the replacements. Overlapping secrets share the replacement of the earliest and longest match. */
function replaced(text: string, found: readonly Replacement[]): string {
  let result = '';
  let copiedUntil = 0;
  for (const each of [...found].sort((one, other) => one.from - other.from || other.until - one.until)) {
    if (each.from >= copiedUntil) result += text.slice(copiedUntil, each.from) + each.text;
    copiedUntil = Math.max(copiedUntil, each.until);
  }
  return result + text.slice(copiedUntil);
}
