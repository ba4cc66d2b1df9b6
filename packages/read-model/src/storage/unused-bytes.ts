/**
 * Finds the bytes of a database file that belong to no row: the gap and the free blocks of a b-tree page, and the rest of the last
 * overflow page of a value. The format is that of https://www.sqlite.org/fileformat.html, with a pointer map.
 *
 * Invariant: nothing is reported of a page unless its cells and free blocks add up exactly, so damage never spreads.
 */

const FIRST_POINTER_MAP = 2;
const POINTER_BYTES = 5;
const POINTER_TYPES = { root: 1, firstOverflow: 3, laterOverflow: 4, child: 5 } as const;
const PAGE_TYPES = { indexInterior: 2, tableInterior: 5, indexLeaf: 10, tableLeaf: 13 } as const;
const PAGE_HEADER = { firstFreeBlock: 1, cellCount: 3, content: 5, fragments: 7 } as const;
/** The size of a page number, of the header of a free block, and of the smallest cell. */
const LINK_BYTES = 4;
/** SQLite never uses the page at this offset, whose bytes it locks. */
const LOCK_OFFSET = 2 ** 30;

export interface ByteRange {
  readonly offset: number;
  readonly length: number;
}

export class UnusedBytes {
  readonly #zeros: Buffer;
  #map: { readonly page: number; readonly bytes: Buffer } | undefined;

  /** The file must not change while this object is in use. */
  constructor(
    private readonly pageBytes: number,
    private readonly readPage: (page: number) => Buffer,
  ) {
    this.#zeros = Buffer.alloc(pageBytes);
  }

  /** The unused ranges of a page and of its overflow pages that are not zero. @throws at a malformed page */
  of(page: number): readonly ByteRange[] {
    const type = this.#pointerOf(page)?.type;
    if (type !== POINTER_TYPES.root && type !== POINTER_TYPES.child) return [];
    const bytes = this.#read(page);
    if (!Object.values<number>(PAGE_TYPES).includes(bytes.readUInt8(0))) throw malformed(page);
    const headerBytes = isInterior(bytes) ? 12 : 8;
    const pointersEnd = headerBytes + 2 * bytes.readUInt16BE(PAGE_HEADER.cellCount);
    const content = bytes.readUInt16BE(PAGE_HEADER.content);
    const unused = this.#unlessZero(page, bytes, pointersEnd, content);
    const parts: ByteRange[] = [];
    for (let pointer = headerBytes; pointer < pointersEnd; pointer += 2) {
      const offset = bytes.readUInt16BE(pointer);
      const { end, overflowBytes } = cellAt(bytes, offset);
      parts.push({ offset, length: Math.max(LINK_BYTES, end - offset) });
      if (overflowBytes > 0)
        unused.push(...this.#overflowRest(page, bytes.readUInt32BE(end - LINK_BYTES), overflowBytes));
    }
    for (let offset = bytes.readUInt16BE(PAGE_HEADER.firstFreeBlock); offset !== 0;) {
      const [next, length] = [bytes.readUInt16BE(offset), bytes.readUInt16BE(offset + 2)];
      if (next !== 0 && next <= offset) throw malformed(page);
      parts.push({ offset, length });
      unused.push(...this.#unlessZero(page, bytes, offset + LINK_BYTES, offset + length));
      offset = next;
    }
    if (unused.length > 0 && (pointersEnd > content || !fillsContent(bytes, parts))) throw malformed(page);
    return unused;
  }

  #overflowRest(owner: number, first: number, overflowBytes: number): ByteRange[] {
    const capacity = this.pageBytes - LINK_BYTES;
    for (let [parent, page, left] = [owner, first, overflowBytes]; ; left -= capacity) {
      const pointer = this.#pointerOf(page);
      const type = parent === owner ? POINTER_TYPES.firstOverflow : POINTER_TYPES.laterOverflow;
      if (pointer?.type !== type || pointer.parent !== parent) throw malformed(page);
      const bytes = this.#read(page);
      const next = bytes.readUInt32BE(0);
      if (left <= capacity) {
        if (next !== 0) throw malformed(page);
        return this.#unlessZero(page, bytes, LINK_BYTES + left, this.pageBytes);
      }
      [parent, page] = [page, next];
    }
  }

  /** Undefined for the first page, which has the schema, for the lock page and for the pages of the pointer map. */
  #pointerOf(page: number): { readonly type: number; readonly parent: number } | undefined {
    const lockPage = LOCK_OFFSET / this.pageBytes + 1;
    const usual = page - ((page - FIRST_POINTER_MAP) % (Math.floor(this.pageBytes / POINTER_BYTES) + 1));
    const mapPage = usual === lockPage ? usual + 1 : usual;
    if (page <= mapPage || page === lockPage) return undefined;
    if (this.#map?.page !== mapPage) this.#map = { page: mapPage, bytes: this.#read(mapPage) };
    const offset = (page - mapPage - 1) * POINTER_BYTES;
    return { type: this.#map.bytes.readUInt8(offset), parent: this.#map.bytes.readUInt32BE(offset + 1) };
  }

  #unlessZero(page: number, bytes: Buffer, start: number, end: number): ByteRange[] {
    if (bytes.subarray(start, end).equals(this.#zeros.subarray(start, end))) return [];
    return [{ offset: (page - 1) * this.pageBytes + start, length: end - start }];
  }

  #read(page: number): Buffer {
    const bytes = this.readPage(page);
    if (bytes.length < this.pageBytes) throw malformed(page);
    return bytes;
  }
}

function isInterior(page: Buffer): boolean {
  return page[0] === PAGE_TYPES.indexInterior || page[0] === PAGE_TYPES.tableInterior;
}

function cellAt(page: Buffer, offset: number): { readonly end: number; readonly overflowBytes: number } {
  const first = varintAt(page, offset + (isInterior(page) ? LINK_BYTES : 0));
  if (page[0] === PAGE_TYPES.tableInterior) return { end: first.end, overflowBytes: 0 };
  const isTable = page[0] === PAGE_TYPES.tableLeaf;
  const start = isTable ? varintAt(page, first.end).end : first.end;
  const payload = first.value;
  const maxLocal = isTable ? page.length - 35 : Math.floor(((page.length - 12) * 64) / 255) - 23;
  if (payload <= maxLocal) return { end: start + payload, overflowBytes: 0 };
  const minLocal = Math.floor(((page.length - 12) * 32) / 255) - 23;
  const filling = minLocal + ((payload - minLocal) % (page.length - LINK_BYTES));
  const local = filling <= maxLocal ? filling : minLocal;
  return { end: start + local + LINK_BYTES, overflowBytes: payload - local };
}

/** Only a rowid has nine bytes, and its value is not needed. */
function varintAt(page: Buffer, offset: number): { readonly value: number; readonly end: number } {
  for (let end = offset, value = 0; ;) {
    const byte = page.readUInt8(end++);
    value = value * 128 + (byte % 128);
    if (byte < 128 || end - offset === 9) return { value, end };
  }
}

/** Whether the parts do not overlap, and leave only the fragments that the header counts. A fragment has at most three bytes. */
function fillsContent(page: Buffer, parts: ByteRange[]): boolean {
  let end = page.readUInt16BE(PAGE_HEADER.content);
  let fragments = 0;
  for (const { offset, length } of parts.sort((one, other) => one.offset - other.offset)) {
    if (offset < end) return false;
    fragments += offset - end;
    end = offset + length;
  }
  return end <= page.length && fragments + page.length - end === page[PAGE_HEADER.fragments];
}

function malformed(page: number): Error {
  return new Error(`Page ${page} of the read model has an unexpected layout, and is left as it is.`);
}
