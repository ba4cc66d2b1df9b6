/**
 * Turns MessagePack, in which Zeebe stores variables, into canonical JSON text. The bytes are translated without building
 * objects, so that `1.0` stays a float, integers keep all 64 bits and names keep their order.
 */
import { base64 } from './base64.js';
import { decodeUtf8 } from './codec/text-encoding.js';
import { javaDoubleText } from './java-double.js';
import { jsonString } from './json-string.js';
import type { JsonText } from './json-text.js';

/** An array or a map whose items are being read. A map has two items for each entry. */
interface Container {
  readonly isMap: boolean;
  readonly length: number;
  index: number;
}

/**
 * Converts one MessagePack value to canonical JSON text.
 * @throws RangeError if the bytes are not exactly one value that JSON can express
 */
export function messagePackToJson(bytes: Uint8Array): JsonText {
  const reader = new MessagePackReader(bytes);
  const open: Container[] = [];
  let json = '';
  do {
    const parent = open.at(-1);
    const isName = parent?.isMap === true && parent.index % 2 === 0;
    if (parent !== undefined && parent.index++ > 0) json += parent.isMap && !isName ? ':' : ',';
    const item = reader.next();
    if (isName && (typeof item !== 'string' || !item.startsWith('"'))) {
      throw new RangeError('Expected a string as the key of a map in MessagePack');
    }
    if (typeof item === 'string') json += item;
    else {
      json += item.isMap ? '{' : '[';
      open.push(item);
    }
    for (let last = open.at(-1); last !== undefined && last.index === last.length; last = open.at(-1)) {
      json += last.isMap ? '}' : ']';
      open.pop();
    }
  } while (open.length > 0);
  if (!reader.isAtEnd) throw new RangeError('Expected one value in MessagePack, but more bytes follow');
  return json as JsonText;
}

class MessagePackReader {
  readonly #bytes: Uint8Array;
  readonly #view: DataView;
  #at = 0;

  constructor(bytes: Uint8Array) {
    this.#bytes = bytes;
    this.#view = new DataView(bytes.buffer, bytes.byteOffset, bytes.length);
  }

  get isAtEnd(): boolean {
    return this.#at === this.#bytes.length;
  }

  /** Reads the next item, and returns the JSON of a scalar or the header of a container. */
  next(): string | Container {
    const format = this.#unsigned(1);
    if (format < 0x80) return String(format);
    if (format < 0x90) return map(format - 0x80);
    if (format < 0xa0) return array(format - 0x90);
    if (format < 0xc0) return string(this.#take(format - 0xa0));
    if (format >= 0xe0) return String(format - 0x100);
    if (format === 0xc0) return 'null';
    if (format === 0xc2 || format === 0xc3) return String(format === 0xc3);
    if (format >= 0xc4 && format <= 0xc6) return `"${base64(this.#sized(format - 0xc4))}"`;
    if (format === 0xca) return float(this.#view.getFloat32(this.#skip(4)));
    if (format === 0xcb) return float(this.#view.getFloat64(this.#skip(8)));
    if (format >= 0xcc && format <= 0xcf) return String(this.#integer(2 ** (format - 0xcc)));
    if (format >= 0xd0 && format <= 0xd3) {
      const size = 2 ** (format - 0xd0);
      return String(BigInt.asIntN(size * 8, this.#integer(size)));
    }
    if (format >= 0xd9 && format <= 0xdb) return string(this.#sized(format - 0xd9));
    if (format === 0xdc || format === 0xdd) return array(this.#unsigned(2 ** (format - 0xdb)));
    if (format === 0xde || format === 0xdf) return map(this.#unsigned(2 ** (format - 0xdd)));
    throw new RangeError(
      `Expected a value of JSON in MessagePack, but its format is 0x${format.toString(16)}`,
    );
  }

  /** Reads length-prefixed bytes. The prefix has 2^exponent bytes. */
  #sized(exponent: number): Uint8Array {
    return this.#take(this.#unsigned(2 ** exponent));
  }

  #unsigned(size: number): number {
    return this.#take(size).reduce((value, byte) => value * 256 + byte, 0);
  }

  #integer(size: number): bigint {
    return this.#take(size).reduce((value, byte) => (value << 8n) + BigInt(byte), 0n);
  }

  #take(size: number): Uint8Array {
    return this.#bytes.subarray(this.#skip(size), this.#at);
  }

  /** Skips `size` bytes, and returns the offset at which they begin. */
  #skip(size: number): number {
    if (this.#at + size > this.#bytes.length) throw new RangeError('Expected more bytes of MessagePack');
    this.#at += size;
    return this.#at - size;
  }
}

function string(bytes: Uint8Array): string {
  const text = decodeUtf8(bytes);
  if (text === undefined) throw new RangeError('Expected UTF-8 in a string of MessagePack');
  return jsonString(text);
}

const map = (entries: number): Container => ({ isMap: true, length: entries * 2, index: 0 });
const array = (length: number): Container => ({ isMap: false, length, index: 0 });
const float = (value: number): string => (Number.isFinite(value) ? javaDoubleText(value) : `"${value}"`);
