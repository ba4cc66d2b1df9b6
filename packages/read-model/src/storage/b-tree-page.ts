/** One b-tree page of a database file (https://www.sqlite.org/fileformat.html#b_tree_pages). */

const PAGE_TYPES = { indexInterior: 2, tableInterior: 5, indexLeaf: 10, tableLeaf: 13 } as const;
const HEADER = { firstFreeBlock: 1, cellCount: 3, content: 5, fragments: 7, rightChild: 8 } as const;
/** The header of the database precedes the b-tree of the first page. */
const FILE_HEADER_BYTES = 100;
const MAX_VARINT_BYTES = 9;
/** The size of a value by its serial type, for all types below those of blobs and strings. */
const FIXED_VALUE_BYTES = [0, 1, 2, 3, 4, 6, 8, 8, 0, 0, NaN, NaN];

/** The size of a page number, of the header of a free block, and of the smallest cell. */
export const LINK_BYTES = 4;

export interface ByteRange {
  readonly offset: number;
  readonly length: number;
}

export interface Overflow {
  readonly firstPage: number;
  readonly bytes: number;
}

export class BTreePage {
  readonly children: number[] = [];
  readonly overflows: Overflow[] = [];
  /** The unused ranges of the page, which are its unallocated space and its free blocks. */
  readonly unused: ByteRange[] = [];
  readonly #isInterior: boolean;
  readonly #isTable: boolean;
  /** The offset that is read next. */
  #at = 0;
  #lastRowid = -Infinity;

  /**
   * Parses and checks a page.
   * @throws unless cells and free blocks add up exactly, each record has the size of its cell, and the rowids ascend
   */
  constructor(
    private readonly page: number,
    private readonly bytes: Buffer,
  ) {
    const header = page === 1 ? FILE_HEADER_BYTES : 0;
    const type = bytes.readUInt8(header);
    this.#require(Object.values<number>(PAGE_TYPES).includes(type));
    this.#isInterior = type === PAGE_TYPES.indexInterior || type === PAGE_TYPES.tableInterior;
    this.#isTable = type === PAGE_TYPES.tableInterior || type === PAGE_TYPES.tableLeaf;
    if (this.#isInterior) this.children.push(bytes.readUInt32BE(header + HEADER.rightChild));
    const pointers = header + HEADER.rightChild + (this.#isInterior ? LINK_BYTES : 0);
    const pointersEnd = pointers + 2 * bytes.readUInt16BE(header + HEADER.cellCount);
    const content = bytes.readUInt16BE(header + HEADER.content);
    this.#require(pointersEnd <= content);
    this.unused.push({ offset: pointersEnd, length: content - pointersEnd });

    // The length of the cell or free block at each offset.
    const lengths = new Map<number, number>();
    for (let pointer = pointers; pointer < pointersEnd; pointer += 2) {
      const offset = bytes.readUInt16BE(pointer);
      this.#require(!lengths.has(offset));
      lengths.set(offset, Math.max(LINK_BYTES, this.#readCell(offset) - offset));
    }
    for (let offset = bytes.readUInt16BE(header + HEADER.firstFreeBlock); offset !== 0;) {
      const length = bytes.readUInt16BE(offset + 2);
      this.#require(!lengths.has(offset) && length >= LINK_BYTES);
      lengths.set(offset, length);
      this.unused.push({ offset: offset + LINK_BYTES, length: length - LINK_BYTES });
      offset = bytes.readUInt16BE(offset);
    }
    this.#require(fragmentBytes(lengths, content, bytes.length) === bytes[header + HEADER.fragments]);
  }

  /** Reads a cell, and returns the offset of its end. */
  #readCell(offset: number): number {
    const { bytes } = this;
    this.#at = offset;
    if (this.#isInterior) {
      this.children.push(bytes.readUInt32BE(offset));
      this.#at += LINK_BYTES;
    }
    const hasPayload = !(this.#isInterior && this.#isTable);
    const payload = hasPayload ? this.#readVarint() : 0;
    if (this.#isTable) this.#readRowid();
    if (!hasPayload) return this.#at;
    const local = localBytes(payload, bytes.length, this.#isTable);
    const end = this.#at + local;
    this.#readRecordHeader(payload, local);
    if (local === payload) return end;
    this.overflows.push({ firstPage: bytes.readUInt32BE(end), bytes: payload - local });
    return end + LINK_BYTES;
  }

  #readRowid(): void {
    const start = this.#at;
    const rowid = this.#readVarint();
    // Skip the order check for a rowid of maximum length, which is negative or too large for a JavaScript number.
    if (this.#at - start === MAX_VARINT_BYTES) return;
    this.#require(rowid > this.#lastRowid || !Number.isSafeInteger(rowid));
    this.#lastRowid = rowid;
  }

  #readRecordHeader(payload: number, local: number): void {
    const start = this.#at;
    const headerBytes = this.#readVarint();
    if (headerBytes > local && headerBytes <= payload) return;
    let recordBytes = headerBytes;
    while (this.#at < start + headerBytes) {
      const type = this.#readVarint();
      recordBytes += FIXED_VALUE_BYTES[type] ?? Math.floor((type - FIXED_VALUE_BYTES.length) / 2);
    }
    this.#require(recordBytes === payload);
  }

  #readVarint(): number {
    for (let length = 1, value = 0; ; length++) {
      const byte = this.bytes[this.#at++];
      if (byte === undefined) throw malformed(this.page);
      value = value * 128 + (byte & 127);
      if (byte < 128 || length === MAX_VARINT_BYTES) return value;
    }
  }

  #require(isMet: boolean): void {
    if (!isMet) throw malformed(this.page);
  }
}

/** Returns how many bytes of a payload are stored in its cell. The rest is in overflow pages. */
function localBytes(payload: number, pageBytes: number, isTable: boolean): number {
  const maxLocal = isTable ? pageBytes - 35 : Math.floor(((pageBytes - 12) * 64) / 255) - 23;
  if (payload <= maxLocal) return payload;
  const minLocal = Math.floor(((pageBytes - 12) * 32) / 255) - 23;
  const filling = minLocal + ((payload - minLocal) % (pageBytes - LINK_BYTES));
  return filling <= maxLocal ? filling : minLocal;
}

/**
 * Counts the fragmented bytes between the cells and free blocks of a page. Returns NaN if these overlap or lie outside the
 * content area.
 */
function fragmentBytes(lengths: ReadonlyMap<number, number>, content: number, pageBytes: number): number {
  let [offset, parts, fragments] = [content, 0, 0];
  while (offset < pageBytes) {
    const length = lengths.get(offset);
    if (length === undefined) fragments += 1;
    else parts += 1;
    offset += length ?? 1;
  }
  return offset === pageBytes && parts === lengths.size ? fragments : NaN;
}

export function malformed(page: number): Error {
  return new Error(`Page ${page} of the read model has an unexpected layout, and is left as it is.`);
}
