/** Writes JSON as UTF-8 bytes into one growing buffer, without creating intermediate strings. */
import { jsonEscape } from '../json-string.js';
import { type Key, keyToHalves } from '../key.js';
import { encodeUtf8 } from './text-encoding.js';

const INITIAL_CAPACITY = 4096;
/** Up to this length, a loop over the bytes is faster than `Uint8Array.set`. */
const SHORT_LENGTH = 10;
/** The number of decimal digits that are written as one chunk. */
const CHUNK_DIGITS = 8;
const CHUNK = 10 ** CHUNK_DIGITS;
/** The length of the longest escape sequence, which is an escaped surrogate pair. */
const ESCAPE_BYTES = 12;

const ZERO = 0x30;
const MINUS = 0x2d;
const QUOTE = 0x22;
const BACKSLASH = 0x5c;
const FIRST_PRINTABLE = 0x20;
/** The lowest first byte of a four-byte UTF-8 sequence, which encodes a supplementary character. */
const FIRST_OF_FOUR = 0xf0;
const FIRST_SUPPLEMENTARY = 0x10000;

/** A table with 1 for each byte that needs no escaping in a string. One lookup replaces four comparisons. */
const IS_PLAIN = Uint8Array.from({ length: 256 }, (_, byte) =>
  byte >= FIRST_PRINTABLE && byte < FIRST_OF_FOUR && byte !== QUOTE && byte !== BACKSLASH ? 1 : 0,
);

/** `TENS` and `ONES` are the ASCII codes of the two digits of each number below 100. */
const TENS = Uint8Array.from({ length: 100 }, (_, pair) => ZERO + Math.floor(pair / 10));
const ONES = Uint8Array.from({ length: 100 }, (_, pair) => ZERO + (pair % 10));

export class JsonBytes {
  #buffer: Uint8Array<ArrayBuffer>;
  #length = 0;

  constructor(capacity = INITIAL_CAPACITY) {
    this.#buffer = new Uint8Array(capacity);
  }

  /** Bytes written so far. */
  get length(): number {
    return this.#length;
  }

  /** Empties the buffer. Earlier results of `bytes` become invalid, so copy them first. */
  reset(): void {
    this.#length = 0;
  }

  /** Returns a view of the written bytes, which the next `reset` or write invalidates. */
  bytes(): Uint8Array<ArrayBuffer> {
    return this.#buffer.subarray(0, this.#length);
  }

  /** Appends bytes that are already JSON. */
  write(json: Uint8Array): void {
    const { length } = json;
    if (this.#length + length > this.#buffer.length) this.#grow(length);
    if (length > SHORT_LENGTH) {
      this.#buffer.set(json, this.#length);
    } else {
      const buffer = this.#buffer;
      const at = this.#length;
      for (let i = 0; i < length; i++) buffer[at + i] = json[i] as number;
    }
    this.#length += length;
  }

  /** Appends text that is already JSON. */
  writeText(json: string): void {
    const maxLength = 3 * json.length;
    if (this.#length + maxLength > this.#buffer.length) this.#grow(maxLength);
    this.#length += encodeUtf8(json, this.#buffer.subarray(this.#length));
  }

  /** Appends a range of bytes that are already JSON. */
  copy(json: Uint8Array, start: number, end: number): void {
    if (this.#length + end - start > this.#buffer.length) this.#grow(end - start);
    this.#buffer.set(json.subarray(start, end), this.#length);
    this.#length += end - start;
  }

  /** Removes the last `length` bytes. */
  takeBack(length: number): void {
    this.#length -= length;
  }

  /** Writes a safe integer in decimal. */
  writeInteger(value: number): void {
    if (this.#length + 3 * CHUNK_DIGITS > this.#buffer.length) this.#grow(3 * CHUNK_DIGITS);
    if (value < 0) this.#buffer[this.#length++] = MINUS;
    this.#writeDigits(value < 0 ? -value : value);
  }

  /** Writes a key in its public form, as a decimal 64-bit integer. */
  writeKey(key: Key): void {
    if (key < 0) {
      this.writeInteger(-1);
      return;
    }
    if (this.#length + 3 * CHUNK_DIGITS > this.#buffer.length) this.#grow(3 * CHUNK_DIGITS);
    const { high, low } = keyToHalves(key);
    if (high === 0) {
      this.#writeDigits(low);
    } else {
      this.#writeDigits(high);
      this.#writeChunk(low, CHUNK_DIGITS);
    }
  }

  /** Writes UTF-8 text as a JSON string, with the same escapes as `jsonString`. */
  writeString(source: Uint8Array, start: number, end: number): void {
    if (this.#length + end - start + 2 > this.#buffer.length) this.#grow(end - start + 2);
    let buffer = this.#buffer;
    let at = this.#length;
    buffer[at++] = QUOTE;
    for (let i = start; i < end; i++) {
      const byte = source[i] as number;
      if (IS_PLAIN[byte] === 1) {
        buffer[at++] = byte;
        continue;
      }
      this.#length = at;
      if (at + ESCAPE_BYTES + end - i > buffer.length) this.#grow(ESCAPE_BYTES + end - i);
      if (byte < FIRST_OF_FOUR) {
        this.#writeEscape(byte);
      } else {
        this.#writeSupplementary(source, i);
        i += 3;
      }
      buffer = this.#buffer;
      at = this.#length;
    }
    buffer[at++] = QUOTE;
    this.#length = at;
  }

  /**
   * Writes the four-byte character at `at` as escaped surrogates. This is a separate method because a closure in `writeString`
   * makes its loop five times slower.
   */
  #writeSupplementary(source: Uint8Array, at: number): void {
    const bits = (offset: number) => (source[at + offset] ?? 0) & 0x3f;
    const codePoint = (((source[at] ?? 0) & 0x07) << 18) | (bits(1) << 12) | (bits(2) << 6) | bits(3);
    const above = codePoint - FIRST_SUPPLEMENTARY;
    this.#writeEscape(0xd800 | (above >> 10));
    this.#writeEscape(0xdc00 | (above & 0x3ff));
  }

  #writeEscape(codeUnit: number): void {
    const escape = jsonEscape(codeUnit) ?? '';
    for (let i = 0; i < escape.length; i++) this.#buffer[this.#length++] = escape.charCodeAt(i);
  }

  /** Writes the decimal digits of a number. The caller must have ensured that the buffer has enough capacity. */
  #writeDigits(value: number): void {
    if (value < CHUNK) {
      this.#writeChunk(value, digitsOf(value));
      return;
    }
    const high = Math.floor(value / CHUNK);
    this.#writeDigits(high);
    this.#writeChunk(value - high * CHUNK, CHUNK_DIGITS);
  }

  /** Writes exactly `digits` digits, at most `CHUNK_DIGITS`. It writes two digits per step, which halves the time. */
  #writeChunk(value: number, digits: number): void {
    const buffer = this.#buffer;
    const start = this.#length;
    let at = start + digits;
    let rest = value | 0;
    while (at - start >= 2) {
      const higher = (rest / 100) | 0;
      const pair = rest - higher * 100;
      buffer[--at] = ONES[pair] as number;
      buffer[--at] = TENS[pair] as number;
      rest = higher;
    }
    if (at > start) buffer[start] = ZERO + rest;
    this.#length = start + digits;
  }

  #grow(needed: number): void {
    const larger = new Uint8Array(Math.max(this.#buffer.length * 2, this.#length + needed));
    larger.set(this.#buffer.subarray(0, this.#length));
    this.#buffer = larger;
  }
}

/** Returns the number of bytes that `writeInteger` writes for the value. */
export function integerLength(value: number): number {
  if (value < 0) return 1 + integerLength(-value);
  return value < CHUNK ? digitsOf(value) : CHUNK_DIGITS + integerLength(Math.floor(value / CHUNK));
}

/** Returns the number of bytes that `writeKey` writes for the key. */
export function keyLength(key: Key): number {
  if (key < 0) return 2;
  const { high, low } = keyToHalves(key);
  return high === 0 ? digitsOf(low) : CHUNK_DIGITS + integerLength(high);
}

/** Returns the number of decimal digits of an integer below `CHUNK`. */
function digitsOf(value: number): number {
  if (value < 10_000) return value < 100 ? (value < 10 ? 1 : 2) : value < 1_000 ? 3 : 4;
  if (value < 1_000_000) return value < 100_000 ? 5 : 6;
  return value < 10_000_000 ? 7 : 8;
}
