/**
 * Reads the batches that `BatchWriter` writes. Every read is checked against the bounds of the batch, so malformed bytes cause a
 * `DecodeError` instead of a plausible but wrong value.
 */
import { isKey, type Key, NO_KEY } from '../key.js';
import { MAX_DECODED_LENGTH_BYTES } from '../limits.js';
import { DecodeError } from './decode-error.js';
import { knownAscii } from './known-texts.js';
import { decodeUtf8 } from './text-encoding.js';
import { KEY_ABSENT, KEY_LITERAL, RECENT_KEYS, TEXT_REFERENCE } from './wire.js';

/** Only strings and identifiers up to these lengths are looked up in the cache of known texts. */
const KNOWN_STRING_LENGTH = 24;
const KNOWN_IDENTIFIER_LENGTH = 64;
const NO_KEYS = Array.from<Key | undefined>({ length: RECENT_KEYS });

export class BatchReader {
  /** The fields of the previous record, for the record codec. The numbers are -1 before the first record. */
  readonly previous = {
    position: -1,
    sourceRecordPosition: -1,
    timestamp: -1,
    partitionId: -1,
    brokerVersion: '',
    /** Whether the last record read has the same value as the previous record of its value type. */
    hasSameValue: false,
    /** The attachment of the record that was read last. */
    attachment: undefined as Uint8Array | undefined,
  };
  /** The last value of each value type id. Used by the record codec. */
  readonly previousValues: unknown[] = [];

  /** The byte range of the text that `skipString`, `skipJson` or `skipIdentifier` skipped last. */
  readonly text = { start: 0, end: 0 };

  /** Whether a skipped or copied value had a non-default value in a field that Zeebe 8.3 lacks. */
  hasMetNewerFields = false;

  /** Whether JSON texts may refer to earlier bytes (ADR 244). Set by the record codec. */
  sharesTexts = false;

  readonly #buffer: Uint8Array;
  #offset = 0;
  /** The batch's identifiers by number. A skipped identifier is undefined until its text is needed. */
  readonly #identifiers: (string | undefined)[] = [''];
  /** The byte offset of each identifier, by number. */
  readonly #identifierOffsets = [0];
  /**
   * The recently read keys. The array is initially filled with `undefined`. If it held only numbers, V8 would store them unboxed,
   * and would allocate a number object on every read.
   */
  readonly #recentKeys = NO_KEYS.slice();

  constructor(bytes: Uint8Array) {
    this.#buffer = bytes;
  }

  /** The whole batch. */
  get bytes(): Uint8Array {
    return this.#buffer;
  }

  /** Whether everything is read. */
  get atEnd(): boolean {
    return this.#offset === this.#buffer.length;
  }

  /** The error to throw if the bytes read so far make no sense. */
  error(message: string): DecodeError {
    return new DecodeError(message, this.#offset);
  }

  readByte(): number {
    const value = this.#buffer[this.#offset];
    if (value === undefined) throw this.error('Expected another byte, but the batch ends');
    this.#offset++;
    return value;
  }

  readUnsigned(): number {
    let byte = this.readByte();
    if (byte < 0x80) return byte;
    let value = byte & 0x7f;
    let factor = 128;
    do {
      byte = this.readByte();
      value += (byte & 0x7f) * factor;
      factor *= 128;
    } while (byte >= 0x80 && factor <= 2 ** 49);
    if (byte >= 0x80 || value > Number.MAX_SAFE_INTEGER) {
      throw this.error('Expected an integer below 2^53, but it is larger');
    }
    return value;
  }

  readSigned(): number {
    const first = this.readByte();
    const low = (first & 0x7f) >> 1;
    const magnitude = first < 0x80 ? low : low + this.readUnsigned() * 64;
    if (magnitude > Number.MAX_SAFE_INTEGER) {
      throw this.error('Expected an integer between -2^53 and 2^53, but it is larger');
    }
    return (first & 1) === 1 ? -magnitude : magnitude;
  }

  readKey(): Key {
    const first = this.readByte();
    if (first === KEY_ABSENT) return NO_KEY;
    if (first < RECENT_KEYS) return this.#recentKeys[first] ?? this.#checkedKey(Number.NaN);
    return this.#readKeyLiteral(first);
  }

  #readKeyLiteral(first: number): Key {
    if (first !== KEY_LITERAL) throw this.error(`Expected a key, but its first byte is ${first}`);
    const at = this.#take(7);
    const buffer = this.#buffer;
    const key = this.#checkedKey(
      uint24At(buffer, at) + uint24At(buffer, at + 3) * 2 ** 24 + (buffer[at + 6] ?? 0) * 2 ** 48,
    );
    this.#recentKeys[key & (RECENT_KEYS - 1)] = key;
    return key;
  }

  /** Reads a byte array and returns a copy, so that the result outlives the batch. */
  readBytes(): Uint8Array {
    const length = this.#readLength();
    const at = this.#take(length);
    return this.#buffer.slice(at, at + length);
  }

  readString(): string {
    return this.#readText(KNOWN_STRING_LENGTH);
  }

  readJson(): string {
    if (!this.#isAtReference()) return this.readString();
    this.#skipReference();
    return this.#utf8(this.text.start, this.text.end - this.text.start);
  }

  readIdentifier(): string {
    const number = this.readUnsigned();
    if (number === 0) {
      this.#identifierOffsets.push(this.#offset);
      const text = this.#readText(KNOWN_IDENTIFIER_LENGTH);
      this.#identifiers.push(text);
      return text;
    }
    return this.#identifiers[number] ?? this.#readSkipped(number);
  }

  /** Skips a string without decoding it, and stores its byte range in `text`. */
  skipString(): void {
    const length = this.#readLength();
    this.text.start = this.#take(length);
    this.text.end = this.#offset;
  }

  /** Skips a JSON text without decoding it, and stores its byte range in `text`. */
  skipJson(): void {
    if (this.#isAtReference()) this.#skipReference();
    else this.skipString();
  }

  /** Skips an identifier without decoding it, and stores its byte range in `text`. */
  skipIdentifier(): void {
    const number = this.readUnsigned();
    if (number === 0) {
      this.#identifierOffsets.push(this.#offset);
      this.#identifiers.push(undefined);
      this.skipString();
      return;
    }
    const behind = this.#offset;
    this.#offset = this.#offsetOfIdentifier(number);
    this.skipString();
    this.#offset = behind;
  }

  #isAtReference(): boolean {
    return this.sharesTexts && this.#buffer[this.#offset] === TEXT_REFERENCE;
  }

  #skipReference(): void {
    const at = this.#offset++;
    const length = this.#readLength();
    const start = length === 0 ? 0 : this.readUnsigned();
    if (start + length > at) {
      throw this.error(
        `Expected a reference to earlier bytes, but was to ${length} bytes from byte ${start}`,
      );
    }
    this.text.start = start;
    this.text.end = start + length;
  }

  /** Decodes an identifier that was skipped at its first occurrence. */
  #readSkipped(number: number): string {
    const behind = this.#offset;
    this.#offset = this.#offsetOfIdentifier(number);
    const text = this.#readText(KNOWN_IDENTIFIER_LENGTH);
    this.#offset = behind;
    this.#identifiers[number] = text;
    return text;
  }

  #offsetOfIdentifier(number: number): number {
    const offset = this.#identifierOffsets[number];
    if (offset === undefined) throw this.error(`Expected a known identifier, but number ${number} is not`);
    return offset;
  }

  #readLength(): number {
    const length = this.readUnsigned();
    if (length > MAX_DECODED_LENGTH_BYTES) {
      throw this.error(
        `Expected at most ${MAX_DECODED_LENGTH_BYTES} bytes (MAX_DECODED_LENGTH_BYTES), but were ${length}`,
      );
    }
    return length;
  }

  #take(length: number): number {
    const at = this.#offset;
    if (at + length > this.#buffer.length) {
      throw this.error(`Expected another ${length} bytes, but the batch ends`);
    }
    this.#offset = at + length;
    return at;
  }

  #checkedKey(value: number): Key {
    if (!isKey(value)) throw this.error(`Expected a key, but was ${value}`);
    return value;
  }

  #readText(maxKnownLength: number): string {
    const length = this.#readLength();
    const at = this.#take(length);
    const known = length <= maxKnownLength ? knownAscii(this.#buffer, at, at + length) : undefined;
    return known ?? this.#utf8(at, length);
  }

  #utf8(at: number, length: number): string {
    const text = decodeUtf8(this.#buffer.subarray(at, at + length));
    if (text === undefined) throw this.error('Expected UTF-8 text, but the bytes are not UTF-8');
    return text;
  }
}

function uint24At(bytes: Uint8Array, at: number): number {
  return (bytes[at] ?? 0) | ((bytes[at + 1] ?? 0) << 8) | ((bytes[at + 2] ?? 0) << 16);
}
