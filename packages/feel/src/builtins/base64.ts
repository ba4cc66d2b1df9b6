/** `to base64` and `from base64`: strings as UTF-8 in the standard alphabet of RFC 4648. */
import { LimitExceeded } from '../failures.js';
import { MAX_STRING_LENGTH } from '../limits.js';
import { spend } from '../meter.js';
import { FeelError } from '../values/error.js';
import { builtin, type Builtin } from './builtin.js';

// Node.js and browsers both have `TextEncoder` and `TextDecoder`, but the ECMAScript type library does not declare them.
declare const TextEncoder: new () => { encode(text: string): Uint8Array };
declare const TextDecoder: new (
  encoding: 'utf-8',
  options: { ignoreBOM: boolean },
) => { decode(bytes: Uint8Array): string };
declare function atob(base64: string): string;
declare function btoa(binary: string): string;

export const BASE64_FUNCTIONS: readonly Builtin[] = [
  builtin('to base64', ['value'], ([text]) => (typeof text === 'string' ? encode(text) : undefined)),
  builtin('from base64', ['value'], ([text]) => (typeof text === 'string' ? decode(text) : undefined)),
];

const BYTES_PER_CHUNK = 8192;

function encode(text: string): string {
  // A lone surrogate has no UTF-8 form, so it is replaced with a question mark, as in Java.
  const bytes = new TextEncoder().encode(text.replace(/\p{Surrogate}/gu, '?'));
  if ((bytes.length * 4) / 3 > MAX_STRING_LENGTH) {
    throw new LimitExceeded(`A text would be longer than ${MAX_STRING_LENGTH} characters`);
  }
  spend(bytes.length / 2);
  let binary = '';
  for (let start = 0; start < bytes.length; start += BYTES_PER_CHUNK) {
    binary += String.fromCharCode(...bytes.subarray(start, start + BYTES_PER_CHUNK));
  }
  return btoa(binary);
}

/** Decodes Base64, with or without padding. Bytes that are not valid UTF-8 become U+FFFD. */
function decode(text: string): string | FeelError {
  const padding = text.endsWith('==') ? 2 : Number(text.endsWith('='));
  const digits = text.slice(0, text.length - padding);
  const hasValidLength = padding === 0 ? digits.length % 4 !== 1 : text.length % 4 === 0;
  if (!hasValidLength || /[^A-Za-z0-9+/]/.test(digits)) {
    return new FeelError(`Failed to decode Base64 from '${text}'`);
  }
  const binary = atob(digits);
  const bytes = new Uint8Array(binary.length).map((_, index) => binary.charCodeAt(index));
  return new TextDecoder('utf-8', { ignoreBOM: true }).decode(bytes);
}
