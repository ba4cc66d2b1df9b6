/**
 * Encodes header fields with HPACK (RFC 7541). A repeated field is sent as its table index, so most strings are sent only once,
 * and Huffman coding is not used. Callers often pass the same header object again, so its encoded block is cached until the table
 * changes.
 */
import { HEADER_TABLE_BYTES, MAX_COUNTED_NAMES, MAX_INDEXED_VALUES } from '../limits.js';
import { DynamicTable, fieldBytes } from './dynamic-table.js';
import type { HeaderFields } from './header-list.js';
import { STATIC_TABLE } from './static-table.js';

const STATIC_NAMES = new Map(STATIC_TABLE.map(({ name }, index) => [name, index + 1] as const).reverse());
const STATIC_FIELDS = new Map<string, number>(
  STATIC_TABLE.map(({ name, value }, index) => [`${name}\0${value}`, index + 1] as const),
);

export class HeaderEncoder {
  readonly #table = new DynamicTable(HEADER_TABLE_BYTES);
  /** Maps each field in the dynamic table to its sequence number. Some evicted fields may still be listed. */
  readonly #numbers = new Map<string, number>();
  readonly #valuesOfName = new Map<string, number>();
  #known = new WeakMap<HeaderFields, Buffer>();
  #maxBytes = HEADER_TABLE_BYTES;
  #toldBytes = HEADER_TABLE_BYTES;

  /** Applies the peer's SETTINGS_HEADER_TABLE_SIZE, capped at this side's own table size. */
  resize(bytes: number): void {
    this.#maxBytes = Math.min(bytes, HEADER_TABLE_BYTES);
  }

  /** Encodes a header block. The result is cached by object identity, so `fields` must not change afterwards. */
  encode(fields: HeaderFields): Buffer {
    if (this.#maxBytes !== this.#toldBytes) return this.#resized(fields);
    const known = this.#known.get(fields);
    if (known !== undefined) return known;
    const { added } = this.#table;
    const block = new BlockWriter();
    this.#writeAll(block, fields);
    const bytes = block.bytes();
    // The cache keeps a copy, so that it does not retain the writer's larger buffer.
    if (this.#table.added === added) this.#known.set(fields, Buffer.from(bytes));
    else this.#known = new WeakMap();
    return bytes;
  }

  #resized(fields: HeaderFields): Buffer {
    this.#table.resize(this.#maxBytes);
    this.#toldBytes = this.#maxBytes;
    this.#known = new WeakMap();
    const block = new BlockWriter();
    block.integer(0x20, 5, this.#maxBytes);
    this.#writeAll(block, fields);
    return block.bytes();
  }

  #writeAll(block: BlockWriter, fields: HeaderFields): void {
    const entries = Object.entries(fields);
    // Pseudo-header fields must come first (RFC 9113, section 8.3).
    for (const [name, value] of entries) if (isPseudo(name)) this.#write(block, name, value);
    for (const [name, value] of entries) if (!isPseudo(name)) this.#write(block, name, value);
  }

  #write(block: BlockWriter, name: string, value: string): void {
    const field = `${name}\0${value}`;
    const index = STATIC_FIELDS.get(field) ?? this.#indexOf(field);
    if (index !== undefined) {
      block.integer(0x80, 7, index);
      return;
    }
    const nameIndex = STATIC_NAMES.get(name) ?? 0;
    const isKept = this.#isKept(name, value);
    if (isKept) {
      block.integer(0x40, 6, nameIndex);
      this.#numbers.set(field, this.#table.added);
      this.#table.add({ name, value });
      this.#forgetOld();
    } else block.integer(0, 4, nameIndex);
    if (nameIndex === 0) block.text(name);
    block.text(value);
  }

  #indexOf(field: string): number | undefined {
    const number = this.#numbers.get(field);
    if (number === undefined) return undefined;
    const index = this.#table.added - 1 - number;
    return index < this.#table.length ? STATIC_TABLE.length + 1 + index : undefined;
  }

  #isKept(name: string, value: string): boolean {
    if (fieldBytes(name, value) > this.#maxBytes / 2) return false;
    const count = this.#valuesOfName.get(name) ?? 0;
    if (count >= MAX_INDEXED_VALUES || (count === 0 && this.#valuesOfName.size >= MAX_COUNTED_NAMES))
      return false;
    this.#valuesOfName.set(name, count + 1);
    return true;
  }

  #forgetOld(): void {
    if (this.#numbers.size <= 2 * this.#table.length + 1) return;
    const first = this.#table.added - this.#table.length;
    for (const [field, number] of this.#numbers) if (number < first) this.#numbers.delete(field);
  }
}

function isPseudo(name: string): boolean {
  return name.startsWith(':');
}

/** Writes the integers and string literals of a header block (section 5). */
class BlockWriter {
  #buffer = Buffer.allocUnsafe(256);
  #length = 0;

  integer(flags: number, prefixBits: number, value: number): void {
    this.#reserve(8);
    const most = 2 ** prefixBits - 1;
    if (value < most) {
      this.#buffer[this.#length++] = flags | value;
      return;
    }
    this.#buffer[this.#length++] = flags | most;
    let rest = value - most;
    while (rest >= 0x80) {
      this.#buffer[this.#length++] = (rest & 0x7f) | 0x80;
      rest >>>= 7;
    }
    this.#buffer[this.#length++] = rest;
  }

  text(text: string): void {
    this.integer(0, 7, text.length);
    this.#reserve(text.length);
    this.#length += this.#buffer.write(text, this.#length, 'latin1');
  }

  bytes(): Buffer {
    return this.#buffer.subarray(0, this.#length);
  }

  #reserve(bytes: number): void {
    if (this.#length + bytes <= this.#buffer.length) return;
    const larger = Buffer.allocUnsafe(2 * (this.#length + bytes));
    this.#buffer.copy(larger, 0, 0, this.#length);
    this.#buffer = larger;
  }
}
