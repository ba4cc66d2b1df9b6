/**
 * Decodes HPACK header blocks (RFC 7541).
 *
 * Peers repeat the same headers, such as `grpc-status: 0`. Short blocks that do not change the dynamic table are therefore cached
 * with their decoded fields, until the table changes.
 */
import { ConnectionError, ErrorCode } from '../frames.js';
import {
  HEADER_TABLE_BYTES,
  MAX_HEADER_LIST_BYTES,
  MAX_KNOWN_BLOCK_BYTES,
  MAX_KNOWN_BLOCK_FIELDS,
  MAX_KNOWN_BLOCKS,
} from '../limits.js';
import { DynamicTable, fieldBytes } from './dynamic-table.js';
import { HeaderList } from './header-list.js';
import { huffmanText } from './huffman.js';
import { STATIC_TABLE, type HeaderField } from './static-table.js';

export class HeaderDecoder {
  readonly #table = new DynamicTable(HEADER_TABLE_BYTES);
  readonly #known = new Map<string, HeaderList>();

  /**
   * Decodes a block.
   * @throws ConnectionError for an invalid block, since the connection's compression state is then lost
   */
  decode(block: Buffer): HeaderList {
    if (block.length > MAX_KNOWN_BLOCK_BYTES) return this.#read(block).list;
    const text = block.toString('latin1');
    const known = this.#known.get(text);
    if (known !== undefined) return known;
    const { list, isRepeatable } = this.#read(block);
    const hasCapacity = this.#known.size < MAX_KNOWN_BLOCKS && list.fields.length <= MAX_KNOWN_BLOCK_FIELDS;
    if (isRepeatable && hasCapacity) this.#known.set(text, list);
    return list;
  }

  #read(block: Buffer): { readonly list: HeaderList; readonly isRepeatable: boolean } {
    const reader = new BlockReader(block);
    const fields: HeaderField[] = [];
    let listBytes = 0;
    let isRepeatable = true;
    while (!reader.isAtEnd) {
      const first = reader.peek();
      if ((first & 0xe0) === 0x20) {
        if (fields.length > 0) throw broken('A new size of the table stands behind header fields');
        this.#resize(reader.integer(5));
        isRepeatable = false;
        continue;
      }
      const isIndexed = (first & 0x80) !== 0;
      const isAdded = !isIndexed && (first & 0x40) !== 0;
      const field = isIndexed ? this.#at(reader.integer(7)) : this.#literal(reader, isAdded ? 6 : 4);
      if (isAdded) {
        this.#table.add(field);
        this.#known.clear();
        isRepeatable = false;
      }
      listBytes += fieldBytes(field.name, field.value);
      if (listBytes > MAX_HEADER_LIST_BYTES) throw tooLarge();
      fields.push(field);
    }
    return { list: new HeaderList(fields, listBytes), isRepeatable };
  }

  #resize(bytes: number): void {
    if (bytes > HEADER_TABLE_BYTES) throw broken('The table of header fields is to be larger than agreed');
    this.#table.resize(bytes);
    this.#known.clear();
  }

  #literal(reader: BlockReader, prefixBits: number): HeaderField {
    const index = reader.integer(prefixBits);
    const name = index === 0 ? reader.text() : this.#at(index).name;
    return { name, value: reader.text() };
  }

  #at(index: number): HeaderField {
    const field =
      index <= STATIC_TABLE.length
        ? STATIC_TABLE[index - 1]
        : this.#table.at(index - STATIC_TABLE.length - 1);
    if (field === undefined) throw broken(`There is no header field ${index}`);
    return field;
  }
}

/** Reads the integers and string literals of a header block (section 5). */
class BlockReader {
  #position = 0;

  constructor(private readonly block: Buffer) {}

  get isAtEnd(): boolean {
    return this.#position >= this.block.length;
  }

  peek(): number {
    const byte = this.block[this.#position];
    if (byte === undefined) throw broken('Header fields end within a field');
    return byte;
  }

  integer(prefixBits: number): number {
    const most = 2 ** prefixBits - 1;
    let value = this.#byte() & most;
    if (value < most) return value;
    for (let shift = 1; ; shift *= 128) {
      const byte = this.#byte();
      value += (byte & 0x7f) * shift;
      if (value > MAX_HEADER_LIST_BYTES) throw tooLarge();
      if (byte < 0x80) return value;
      if (shift > MAX_HEADER_LIST_BYTES) throw broken('A number of header fields has no end');
    }
  }

  text(): string {
    const isHuffman = (this.peek() & 0x80) !== 0;
    const length = this.integer(7);
    const end = this.#position + length;
    if (end > this.block.length) throw broken('Header fields end within a text');
    const bytes = this.block.subarray(this.#position, end);
    this.#position = end;
    return isHuffman ? huffmanText(bytes) : bytes.toString('latin1');
  }

  #byte(): number {
    const byte = this.peek();
    this.#position += 1;
    return byte;
  }
}

function broken(message: string): ConnectionError {
  return new ConnectionError(ErrorCode.COMPRESSION_ERROR, message);
}

function tooLarge(): ConnectionError {
  return new ConnectionError(
    ErrorCode.ENHANCE_YOUR_CALM,
    `Header fields are larger than ${MAX_HEADER_LIST_BYTES} bytes`,
  );
}
