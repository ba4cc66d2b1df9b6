/**
 * Rebuilds the damaged interior pages of a SQLite file's tables. Such a page has no rows, but all rows below it can be reached only
 * through it. Our files use incremental vacuum, so a pointer map names the parent of every page, from which its children follow.
 * The format is that of https://www.sqlite.org/fileformat.html.
 */
import { fstatSync, readSync, writeSync } from 'node:fs';

export const HEADER_BYTES = 100;
const PAGE_SIZE_OFFSET = 16;
const MIN_PAGE_BYTES = 512;

const FIRST_POINTER_MAP = 2;
const POINTER_BYTES = 5;
/** The highest type of an entry in the pointer map, and that of a page of a b-tree other than its root. */
const CHILD_PAGE = 5;

const INTERIOR_PAGE = 5;
const LEAF_PAGE = 13;
/** Offsets in the header of a page. */
const CELL_COUNT = 3;
const CELL_CONTENT = 5;
const RIGHT_CHILD = 8;
const LEAF_CELLS = 8;
const INTERIOR_CELLS = 12;
/** SQLite rejects a deeper tree. */
const MAX_DEPTH = 20;

type ReadPage = (page: number) => Buffer;

/** @param descriptor of a copy that nobody has open. A page stays as it is unless all its children are sound. */
export function rebuildInteriorPages(descriptor: number): void {
  const read = (offset: number, length: number) => {
    const bytes = Buffer.alloc(length);
    readSync(descriptor, bytes, 0, length, offset);
    return bytes;
  };
  const pageBytes = read(0, HEADER_BYTES).readUInt16BE(PAGE_SIZE_OFFSET);
  if (pageBytes < MIN_PAGE_BYTES) return;
  const readPage: ReadPage = (page) => read((page - 1) * pageBytes, pageBytes);
  const pageCount = Math.floor(fstatSync(descriptor).size / pageBytes);
  for (const [parent, children] of childrenByParent(readPage, pageCount, pageBytes)) {
    const bytes = readPage(parent);
    const start = parent === 1 ? HEADER_BYTES : 0;
    const listed = new Set(orUndefined(() => listedChildren(bytes, start)));
    if (children.every((child) => listed.has(child))) continue;
    // The pages of an index are left alone too: they are no pages of a table.
    const rebuilt = orUndefined(() => withChildren(bytes, start, children, readPage));
    if (rebuilt !== undefined) writeSync(descriptor, rebuilt, 0, pageBytes, (parent - 1) * pageBytes);
  }
}

/** Empty if a page of the pointer map is damaged, because a parent would then lose children unnoticed. */
function childrenByParent(readPage: ReadPage, pageCount: number, pageBytes: number): Map<number, number[]> {
  const children = new Map<number, number[]>();
  const entries = Math.floor(pageBytes / POINTER_BYTES);
  for (let map = FIRST_POINTER_MAP; map < pageCount; map += entries + 1) {
    const bytes = readPage(map);
    for (let index = 0; index < entries && map + index < pageCount; index += 1) {
      const type = bytes.readUInt8(index * POINTER_BYTES);
      if (type > CHILD_PAGE || (type === 0 && index === 0)) return new Map();
      if (type !== CHILD_PAGE) continue;
      const parent = bytes.readUInt32BE(index * POINTER_BYTES + 1);
      const siblings = children.get(parent) ?? [];
      siblings.push(map + 1 + index);
      children.set(parent, siblings);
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

/** Each cell has a child and the highest key below it. The last child needs no cell. */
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

/** As a varint. A cell of a leaf begins with the length of its row, and then has the key. */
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

/** Each byte has seven bits of the value, and a ninth has eight. */
function valueOf(varint: Buffer): bigint {
  let value = 0n;
  for (const [index, byte] of varint.entries()) {
    value = index < 8 ? (value << 7n) | BigInt(byte & 0x7f) : (value << 8n) | BigInt(byte);
  }
  return BigInt.asIntN(64, value);
}

/** Offsets in a damaged page may point anywhere. */
function orUndefined<Result>(work: () => Result): Result | undefined {
  try {
    return work();
  } catch (error) {
    if (error instanceof RangeError) return undefined;
    throw error;
  }
}
