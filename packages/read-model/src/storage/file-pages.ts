/**
 * Checks the pages of a database file, and finds their bytes that belong to no row. The format is that of
 * https://www.sqlite.org/fileformat.html, with a pointer map. That map names the type and the parent of each page, so the pages
 * can be read in the order of the file, and no b-tree has to be walked.
 *
 * Invariant: unused bytes are reported only for a page that has passed the check, so damage never spreads.
 */
import { BTreePage, type ByteRange, LINK_BYTES, malformed } from './b-tree-page.js';

const FIRST_POINTER_MAP = 2;
const POINTER_BYTES = 5;
const POINTER_TYPES = { root: 1, free: 2, firstOverflow: 3, laterOverflow: 4, child: 5 } as const;
/** SQLite never uses the page at this offset, whose bytes it locks. */
const LOCK_OFFSET = 2 ** 30;
/** The maximum size of a row in SQLite. A longer chain of overflow pages must be a cycle. */
const MAX_ROW_BYTES = 2 ** 31;

interface Pointer {
  readonly type: number;
  readonly parent: number;
}

export class FilePages {
  readonly #zeros: Buffer;
  readonly #pointerMaps = new Map<number, Buffer>();

  /** Creates a reader for the pages of a file, which must not change while the reader is in use. */
  constructor(
    private readonly pageBytes: number,
    private readonly readPage: (page: number) => Buffer,
  ) {
    this.#zeros = Buffer.alloc(pageBytes);
  }

  /**
   * Returns the unused byte ranges of a page that are not all zero, by their offsets in the file.
   * @throws if the page is malformed, or its links differ from the pointer map
   */
  unusedBytes(page: number): readonly ByteRange[] {
    const pointer = this.#pointerOf(page);
    if (pointer === undefined || pointer.type === POINTER_TYPES.free) return [];
    const bytes = this.#read(page);
    return this.#checked(page, bytes, pointer)
      .filter(({ offset, length }) => this.#zeros.compare(bytes, offset, offset + length, 0, length) !== 0)
      .map(({ offset, length }) => ({ offset: (page - 1) * this.pageBytes + offset, length }));
  }

  /** Checks a page, and returns its unused ranges by their offsets in the page. */
  #checked(page: number, bytes: Buffer, { type }: Pointer): readonly ByteRange[] {
    if (type === POINTER_TYPES.firstOverflow || type === POINTER_TYPES.laterOverflow) {
      const next = bytes.readUInt32BE(0);
      if (next === 0) return [this.#restOfLastOverflow(page)];
      this.#requireLink(page, next, POINTER_TYPES.laterOverflow);
      return [];
    }
    if (type !== POINTER_TYPES.root && type !== POINTER_TYPES.child) throw malformed(page);
    const { children, overflows, unused } = new BTreePage(page, bytes);
    if (new Set(children).size < children.length) throw malformed(page);
    for (const child of children) this.#requireLink(page, child, POINTER_TYPES.child);
    for (const { firstPage } of overflows) this.#requireLink(page, firstPage, POINTER_TYPES.firstOverflow);
    return unused;
  }

  /**
   * Returns the unused bytes at the end of a value's last overflow page. That needs the value's length, which only its b-tree
   * cell stores. The cell is found by following the pointer map backwards, so the other overflow pages are not read.
   */
  #restOfLastOverflow(last: number): ByteRange {
    const capacity = this.pageBytes - LINK_BYTES;
    let [first, earlierBytes, pointer] = [last, 0, this.#pointerOf(last)];
    while (pointer?.type === POINTER_TYPES.laterOverflow && earlierBytes < MAX_ROW_BYTES)
      [first, earlierBytes, pointer] = [
        pointer.parent,
        earlierBytes + capacity,
        this.#pointerOf(pointer.parent),
      ];
    if (pointer?.type !== POINTER_TYPES.firstOverflow) throw malformed(last);
    const { overflows } = new BTreePage(pointer.parent, this.#read(pointer.parent));
    const usedBytes = (overflows.find(({ firstPage }) => firstPage === first)?.bytes ?? 0) - earlierBytes;
    if (usedBytes <= 0 || usedBytes > capacity) throw malformed(last);
    return { offset: LINK_BYTES + usedBytes, length: capacity - usedBytes };
  }

  #requireLink(parent: number, page: number, type: number): void {
    const pointer = this.#pointerOf(page);
    if (pointer?.type !== type || pointer.parent !== parent) throw malformed(parent);
  }

  /**
   * Returns the pointer map entry of a page, or undefined for the lock page and the pages of the map itself. The first page is
   * the root of the schema.
   */
  #pointerOf(page: number): Pointer | undefined {
    if (page === 1) return { type: POINTER_TYPES.root, parent: 0 };
    const lockPage = LOCK_OFFSET / this.pageBytes + 1;
    const usual = page - ((page - FIRST_POINTER_MAP) % (Math.floor(this.pageBytes / POINTER_BYTES) + 1));
    const mapPage = usual === lockPage ? usual + 1 : usual;
    if (page <= mapPage || page === lockPage) return undefined;
    const map = this.#pointerMaps.getOrInsertComputed(mapPage, () => this.#read(mapPage));
    const offset = (page - mapPage - 1) * POINTER_BYTES;
    return { type: map.readUInt8(offset), parent: map.readUInt32BE(offset + 1) };
  }

  #read(page: number): Buffer {
    const bytes = page < 1 ? undefined : this.readPage(page);
    if (bytes?.length !== this.pageBytes) throw malformed(page);
    return bytes;
  }
}
