/**
 * Builds a readable excerpt of an HTTP response. Secrets are masked before the text is truncated, because a truncated secret
 * would no longer be recognized. Other values are only unescaped, and not reformatted. The Grevy server can therefore still
 * recognize the values of masked variables in the excerpt, and hide them.
 */
import type { JsonValue } from '@grevy/client';
import { lossyText } from '@grevy/protocol/text';
import { isCredentialName } from '@grevy/runtime/secrets/credential-names';
import { isJsonList, isJsonObject, jsonText, parseJson } from '../json.js';
import { MAX_EXCERPT_CHARACTERS } from '../limits.js';
import { MASK } from '../secrets/credential-mask.js';
import type { SecretMask } from '../secrets/secret-mask.js';
import { charsetOfContent } from '../text.js';
import type { HttpResponse } from './http-message.js';
import { markupText } from './markup-text.js';

const CONTROL_CHARACTER = /[^\P{Cc}\t\n\r]/gu;
/**
 * Matches the characters that indicate binary data. A text in a wrong charset has some of them too, but far fewer than an image
 * or an archive.
 */
const UNREADABLE_CHARACTER = /[^\P{Cc}\t\n\r]|\ufffd/gu;
const BINARY_SHARE = 0.2;
const BINARY_TYPE = /^(?:image\/(?!svg)|audio\/|video\/|font\/|application\/(?:pdf|zip|gzip))/i;
/** Matches a JSON string, and captures its closing quote if it has one. */
const JSON_STRING = /"(?:[^"\\]|\\.?)*(")?/g;

/** Returns the masked beginning of a response's body, or an empty string if there is no body. */
export function excerptOf(response: HttpResponse, mask: SecretMask): string {
  const text = lossyText(
    response.body,
    charsetOfContent(response.body, response.header('content-type')),
  ).trim();
  const type = response.header('content-type')?.split(';', 1)[0]?.trim() ?? '';
  if (text === '') return '';
  if (BINARY_TYPE.test(type) || isBinary(text))
    return `(${response.body.length} bytes of ${type === '' ? 'binary data' : cut(mask.text(type))})`;
  const json = jsonIn(text);
  if (json !== undefined) return cutJson(mask.text(jsonText(withoutCredentials(mask.value(json)))));
  const masked = mask.text(text);
  const isMarkup = /html|xml/i.test(type) || /^<[a-z!?]/i.test(text);
  // The text is masked again after decoding, because an HTML entity may have disguised a secret.
  const readable = isMarkup ? mask.text(markupText(masked, MAX_EXCERPT_CHARACTERS)) : masked;
  return cut(readable).replace(CONTROL_CHARACTER, ' ');
}

function isBinary(text: string): boolean {
  const sample = text.slice(0, MAX_EXCERPT_CHARACTERS);
  return (
    sample.includes('\0') || (sample.match(UNREADABLE_CHARACTER) ?? []).length > sample.length * BINARY_SHARE
  );
}

function jsonIn(text: string): JsonValue | undefined {
  try {
    return /^[[{"]/.test(text) ? parseJson(text) : undefined;
  } catch {
    return undefined;
  }
}

/**
 * Masks values under names of credentials, because a response may issue a token that no mask knows yet. A sentence under such a
 * name, as in `password: is too short`, is kept.
 */
function withoutCredentials(value: JsonValue, name = ''): JsonValue {
  if (isJsonList(value)) return value.map((item) => withoutCredentials(item, name));
  if (isJsonObject(value))
    return Object.fromEntries(
      Object.entries(value).map(([key, item]) => [key, withoutCredentials(item, key)]),
    );
  const isCredential = typeof value === 'string' && name !== 'key' && isCredentialName(name);
  return isCredential && /^(?:(?:basic|bearer) )?\S+$/i.test(value) ? MASK : value;
}

/**
 * Truncates JSON, and adds the closing quote to a string that was cut. Incidents are grouped by their messages with all quoted
 * parts removed, which works only if the quotes are balanced.
 */
function cutJson(json: string): string {
  const excerpt = cut(json);
  const lastString = [...excerpt.matchAll(JSON_STRING)].at(-1);
  return lastString !== undefined && lastString[1] === undefined ? `${excerpt}"` : excerpt;
}

/**
 * Truncates a text, between words if possible, and appends an ellipsis. The ellipsis tells the server's masking that the text may
 * end with the first part of a masked value.
 */
function cut(text: string): string {
  if (text.length <= MAX_EXCERPT_CHARACTERS) return text;
  const wholeWords = text.slice(0, MAX_EXCERPT_CHARACTERS + 1).replace(/[^\p{L}\p{N}]?[\p{L}\p{N}]*$/u, '');
  const kept =
    wholeWords.length > MAX_EXCERPT_CHARACTERS / 2 ? wholeWords : text.slice(0, MAX_EXCERPT_CHARACTERS);
  return `${kept.replace(/[\s\\\ud800-\udbff]+$/, '')}…`;
}
