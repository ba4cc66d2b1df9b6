/**
 * Computes the size that values have in MessagePack, because Zeebe stores values in that form and its limits count those bytes
 * (spec 10 §1.2.2). The functions run in linear time, without recursion, copying or parsing into objects.
 */
import type { JsonText } from './json-text.js';

const DOUBLE_QUOTE = 0x22;
const COMMA = 0x2c;
const MINUS = 0x2d;
const DOT = 0x2e;
const COLON = 0x3a;
const OPENING_BRACKET = 0x5b;
const BACKSLASH = 0x5c;
const CLOSING_BRACKET = 0x5d;
const LETTER_E = 0x45;
const LETTER_F_LOWER = 0x66;
const LETTER_N_LOWER = 0x6e;
const LETTER_T_LOWER = 0x74;
const LETTER_U_LOWER = 0x75;
const OPENING_BRACE = 0x7b;
const CLOSING_BRACE = 0x7d;

const FLOAT_BYTES = 9;
/** Integers with more digits than this need MessagePack's largest integer format. */
const MAX_SHORT_DIGITS = 10;
/**
 * The maximum length of a number's text. A longer number fits neither a double nor a 64-bit integer, so its size is counted as a
 * string's.
 */
const MAX_FLOAT_LENGTH = 26;

/** Returns the length of a text in UTF-8 bytes. */
export function utf8Size(text: string): number {
  let size = text.length;
  for (let i = 0; i < text.length; i++) {
    const codeUnit = text.charCodeAt(i);
    // A surrogate pair takes four bytes, so each half counts as two.
    if (codeUnit >= 0x80) size += codeUnit < 0x800 || (codeUnit & 0xf800) === 0xd800 ? 1 : 2;
  }
  return size;
}

export function stringSize(text: string): number {
  return sizeWithHeader(utf8Size(text));
}

/** Returns the size of a string or binary value of `bytes` bytes, including its header. */
export function sizeWithHeader(bytes: number): number {
  if (bytes < 32) return 1 + bytes;
  if (bytes < 256) return 2 + bytes;
  return bytes < 65_536 ? 3 + bytes : 5 + bytes;
}

export function integerSize(value: number): number {
  if (value >= 0) {
    if (value < 128) return 1;
    if (value < 256) return 2;
    if (value < 65_536) return 3;
    return value < 2 ** 32 ? 5 : 9;
  }
  if (value >= -32) return 1;
  if (value >= -128) return 2;
  if (value >= -32_768) return 3;
  return value >= -(2 ** 31) ? 5 : 9;
}

/** Returns the header size of an array or map with this many items. */
export function listHeaderSize(items: number): number {
  if (items < 16) return 1;
  return items < 65_536 ? 3 : 5;
}

/** Returns the MessagePack size of the value that the JSON text describes, or 0 for an empty text. */
export function jsonTextSize(text: JsonText): number {
  let size = 0;
  let at = 0;
  /** For each open array or object, the number of commas seen so far. A container has one more item than commas. */
  const commas: number[] = [];
  while (at < text.length) {
    const codeUnit = text.charCodeAt(at);
    switch (codeUnit) {
      case DOUBLE_QUOTE: {
        at++;
        let bytes = 0;
        for (let next = text.charCodeAt(at); next !== DOUBLE_QUOTE; next = text.charCodeAt(at)) {
          if (at >= text.length)
            throw new TypeError('Expected canonical JSON text, but a string does not end');
          if (next === BACKSLASH) {
            const isCode = text.charCodeAt(at + 1) === LETTER_U_LOWER;
            bytes += isCode ? escapedCodeSize(text, at) : 1;
            at += isCode ? 6 : 2;
          } else {
            if (next < 0x80) bytes++;
            else bytes += next < 0x800 || (next & 0xf800) === 0xd800 ? 2 : 3;
            at++;
          }
        }
        size += sizeWithHeader(bytes);
        at++;
        break;
      }
      case OPENING_BRACE:
      case OPENING_BRACKET: {
        const closing = text.charCodeAt(at + 1);
        if (closing === CLOSING_BRACE || closing === CLOSING_BRACKET) {
          size++;
          at += 2;
        } else {
          commas.push(0);
          at++;
        }
        break;
      }
      case CLOSING_BRACE:
      case CLOSING_BRACKET:
        size += listHeaderSize((commas.pop() ?? 0) + 1);
        at++;
        break;
      case COMMA:
        commas.push((commas.pop() ?? 0) + 1);
        at++;
        break;
      case COLON:
        at++;
        break;
      case LETTER_T_LOWER:
      case LETTER_N_LOWER:
        size++;
        at += 'true'.length;
        break;
      case LETTER_F_LOWER:
        size++;
        at += 'false'.length;
        break;
      default: {
        const end = endOfNumber(text, at);
        size += numberSize(text, at, end);
        at = end;
      }
    }
  }
  return size;
}

/** Returns the UTF-8 size of a `\uXXXX` escape, which is a control character or half of a surrogate pair. */
function escapedCodeSize(text: string, start: number): number {
  const code = Number.parseInt(text.slice(start + 2, start + 6), 16);
  if (code < 0x80) return 1;
  return code < 0x800 || (code & 0xf800) === 0xd800 ? 2 : 3;
}

function endOfNumber(text: string, start: number): number {
  let end = start + 1;
  for (; end < text.length; end++) {
    const codeUnit = text.charCodeAt(end);
    if (codeUnit === COMMA || codeUnit === CLOSING_BRACKET || codeUnit === CLOSING_BRACE) break;
  }
  return end;
}

function numberSize(text: string, start: number, end: number): number {
  if (end - start > MAX_FLOAT_LENGTH) return sizeWithHeader(end - start);
  const isNegative = text.charCodeAt(start) === MINUS;
  let value = 0;
  for (let i = isNegative ? start + 1 : start; i < end; i++) {
    const codeUnit = text.charCodeAt(i);
    if (codeUnit === DOT || codeUnit === LETTER_E) return FLOAT_BYTES;
    value = value * 10 + (codeUnit - 0x30);
  }
  if (end - start > MAX_SHORT_DIGITS + 1) return 9;
  return integerSize(isNegative ? -value : value);
}
