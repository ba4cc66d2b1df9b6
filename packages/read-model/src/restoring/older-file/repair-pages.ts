/**
 * Repairs the pages of a damaged read model that have no rows, but through which rows are reached: the header, the definitions of
 * the tables, and interior pages. The format is that of https://www.sqlite.org/fileformat.html.
 */
import { closeSync, fstatSync, openSync, readSync, writeSync } from 'node:fs';
import { append } from '@grevy/protocol/grouping';

const HEADER_BYTES = 100;
const PAGE_SIZE_OFFSET = 16;
const PAGE_COUNT_OFFSET = 28;
const MIN_PAGE_BYTES = 512;

const FIRST_POINTER_MAP = 2;
const POINTER_BYTES = 5;
/** The pointer map type of a b-tree page that is not a root. It is also the highest valid type. */
const CHILD_PAGE = 5;

const INTERIOR_PAGE = 5;
const LEAF_PAGE = 13;
/** Offsets in the header of a page. */
const CELL_COUNT = 3;
const CELL_CONTENT = 5;
const RIGHT_CHILD = 8;
const LEAF_CELLS = 8;
const INTERIOR_CELLS = 12;
/** The maximum depth of a B-tree. SQLite rejects a deeper one. */
const MAX_DEPTH = 20;

type ReadPage = (page: number) => Buffer;

interface Pages {
  readonly count: number;
  readonly bytesEach: number;
  readonly read: ReadPage;
  write(page: number, bytes: Buffer): void;
}

/**
 * Repairs the pages in place.
 * @param file a copy that is not open elsewhere
 * @param newFiles empty read models, which supply the header and the table definitions if those of the file cannot be read
 */
export function repairPages(file: string, newFiles: readonly Buffer[]): void {
  const descriptor = openSync(file, 'r+');
  try {
    const read = (offset: number, length: number) => {
      const bytes = Buffer.alloc(length);
      readSync(descriptor, bytes, 0, length, offset);
      return bytes;
    };
    const header = Buffer.from(newFiles[0]?.subarray(0, HEADER_BYTES) ?? read(0, HEADER_BYTES));
    // Without a page count, SQLite uses the size of the file, so it can read a truncated file.
    header.writeUInt32BE(0, PAGE_COUNT_OFFSET);
    writeSync(descriptor, header, 0, HEADER_BYTES, 0);
    const bytesEach = header.readUInt16BE(PAGE_SIZE_OFFSET);
    if (bytesEach < MIN_PAGE_BYTES) return;
    const pages: Pages = {
      count: Math.floor(fstatSync(descriptor).size / bytesEach),
      bytesEach,
      read: (page) => read((page - 1) * bytesEach, bytesEach),
      write: (page, bytes) => writeSync(descriptor, bytes, 0, bytesEach, (page - 1) * bytesEach),
    };
    rebuildInteriorPages(pages);
    for (const newFile of newFiles) replaceDefinitions(pages, newFile);
  } finally {
    closeSync(descriptor);
  }
}

/**
 * Replaces a damaged page of SQLite's schema table with the corresponding page of a new database file. The schema stores the root
 * page of each table, so this is safe only if all other schema pages are equal in both files.
 */
function replaceDefinitions(pages: Pages, newFile: Buffer): void {
  const { bytesEach } = pages;
  const sound = listedChildren(newFile, HEADER_BYTES).map((page) =>
    newFile.subarray((page - 1) * bytesEach, page * bytesEach),
  );
  const own = orUndefined(() => listedChildren(pages.read(1), HEADER_BYTES)) ?? [];
  if (own.length !== sound.length) return;
  const [differing, ...others] = own.flatMap((page, index) => {
    const bytes = sound[index];
    return bytes === undefined || pages.read(page).equals(bytes) ? [] : [{ page, bytes }];
  });
  if (differing !== undefined && others.length === 0) pages.write(differing.page, differing.bytes);
}

/**
 * Rebuilds damaged interior b-tree pages from SQLite's pointer map, which records the parent of every page. A page is rebuilt
 * only if all its children are intact pages of a rowid table.
 */
function rebuildInteriorPages(pages: Pages): void {
  for (const [parent, children] of childrenByParent(pages)) {
    const bytes = pages.read(parent);
    const start = parent === 1 ? HEADER_BYTES : 0;
    const listed = new Set(orUndefined(() => listedChildren(bytes, start)));
    if (children.every((child) => listed.has(child))) continue;
    const rebuilt = orUndefined(() => withChildren(bytes, start, children, pages.read));
    if (rebuilt !== undefined) pages.write(parent, rebuilt);
  }
}

/**
 * Returns the children of each page. The result is empty if a page of the pointer map is damaged, because a parent would then
 * lose children unnoticed.
 */
function childrenByParent({ read, count, bytesEach }: Pages): Map<number, number[]> {
  const children = new Map<number, number[]>();
  const entries = Math.floor(bytesEach / POINTER_BYTES);
  for (let map = FIRST_POINTER_MAP; map < count; map += entries + 1) {
    const bytes = read(map);
    for (let index = 0; index < entries && map + index < count; index += 1) {
      const type = bytes.readUInt8(index * POINTER_BYTES);
      if (type > CHILD_PAGE || (type === 0 && index === 0)) return new Map();
      if (type !== CHILD_PAGE) continue;
      const parent = bytes.readUInt32BE(index * POINTER_BYTES + 1);
      if (parent < 1 || parent > count) continue;
      append(children, parent, map + 1 + index);
    }
  }
  return children;
}

function listedChildren(bytes: Buffer, start: number): readonly number[] {
  if (bytes[start] !== INTERIOR_PAGE) return [];
  const left = Array.from({ length: bytes.readUInt16BE(start + CELL_COUNT) }, (_, cell) =>
    bytes.readUInt32BE(bytes.readUInt16BE(start + INTERIOR_CELLS + 2 * cell)),
  );
  return [...left, bytes.readUInt32BE(start + RIGHT_CHILD)];
}

/** Builds an interior page. Each cell has a child and the highest key below that child. The last child needs no cell. */
function withChildren(page: Buffer, start: number, children: readonly number[], readPage: ReadPage): Buffer {
  const ordered = children
    .map((child) => ({ child, key: highestKey(child, readPage, MAX_DEPTH) }))
    .sort((one, other) => Number(valueOf(one.key) - valueOf(other.key)));
  const bytes = Buffer.from(page).fill(0, start);
  bytes.writeUInt8(INTERIOR_PAGE, start);
  bytes.writeUInt32BE(ordered.pop()?.child ?? 0, start + RIGHT_CHILD);
  bytes.writeUInt16BE(ordered.length, start + CELL_COUNT);
  let content = bytes.length;
  for (const [cell, { child, key }] of ordered.entries()) {
    content -= 4 + key.length;
    if (content < start + INTERIOR_CELLS + 2 * ordered.length) throw new RangeError('The cells do not fit.');
    bytes.writeUInt32BE(child, content);
    key.copy(bytes, content + 4);
    bytes.writeUInt16BE(content, start + INTERIOR_CELLS + 2 * cell);
  }
  bytes.writeUInt16BE(content, start + CELL_CONTENT);
  return bytes;
}

/** Returns the highest key below a page, as a varint. A leaf cell begins with the length of its row, followed by the key. */
function highestKey(page: number, readPage: ReadPage, depthLeft: number): Buffer {
  const bytes = readPage(page);
  if (bytes[0] === INTERIOR_PAGE && depthLeft > 0) {
    return highestKey(bytes.readUInt32BE(RIGHT_CHILD), readPage, depthLeft - 1);
  }
  if (bytes[0] !== LEAF_PAGE) throw new RangeError(`Page ${page} is no page of a table.`);
  const cell = bytes.readUInt16BE(LEAF_CELLS + 2 * (bytes.readUInt16BE(CELL_COUNT) - 1));
  return varintAt(bytes, cell + varintAt(bytes, cell).length);
}

function varintAt(bytes: Buffer, offset: number): Buffer {
  let length = 1;
  while (length < 9 && bytes.readUInt8(offset + length - 1) >= 0x80) length += 1;
  return Buffer.from(bytes.subarray(offset, offset + length));
}

/** Decodes a varint. Each byte has seven bits of the value, and a ninth byte has eight. */
function valueOf(varint: Buffer): bigint {
  let value = 0n;
  for (const [index, byte] of varint.entries()) {
    value = index < 8 ? (value << 7n) | BigInt(byte & 0x7f) : (value << 8n) | BigInt(byte);
  }
  return BigInt.asIntN(64, value);
}

/** Returns undefined if the work throws a `RangeError`, because offsets in a damaged page may point anywhere. */
function orUndefined<Result>(work: () => Result): Result | undefined {
  try {
    return work();
  } catch (error) {
    if (error instanceof RangeError) return undefined;
    throw error;
  }
}
