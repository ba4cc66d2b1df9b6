/**
 * Checks the pages of an image and prepares them for transfer, as a standalone read model without the remains of deleted rows.
 */
import { messageOf } from '@grevy/protocol/message-of';
import { FilePages } from '../storage/file-pages.js';
import { damage } from '../storage/damage.js';
import type { ImagePages } from './image-pages.js';

/** Offsets in the header of a database (https://www.sqlite.org/fileformat.html#the_database_header). */
const HEADER = { journalVersions: 18, largestRootPage: 52, applicationId: 68 } as const;
const ROLLBACK_JOURNAL = 0x0101;

/**
 * Reads and cleans a piece of an image.
 * @throws {Error} an error that `isDamage` recognizes, if a page is malformed
 */
export function portableBytes(pages: ImagePages, offset: number, maxLength: number): Buffer {
  const { pageBytes, pageCount } = pages;
  const first = offset / pageBytes + 1;
  if (!Number.isInteger(first) || first < 1 || first > pageCount)
    throw new Error(`No page of the image begins at offset ${offset}.`);
  const count = Math.min(Math.floor(maxLength / pageBytes), pageCount - first + 1);
  const bytes = pages.read(first, count);
  if (hasPointerMap(pages)) clearUnusedBytes(pages, bytes, first, count);
  if (first === 1) {
    // The header is switched from write-ahead logging to a rollback journal, so that reading the copy creates no further files
    // beside it.
    bytes.writeUInt16BE(ROLLBACK_JOURNAL, HEADER.journalVersions);
    // The copy's identity is cleared, as `forgetIdentity` does, so that it gets a new one. Otherwise the exporter that fills the
    // copy would resume at the positions that were stored for the original file.
    bytes.writeUInt32BE(0, HEADER.applicationId);
  }
  return bytes;
}

/**
 * Whether the database file has SQLite's pointer map, which tells the kind of each page. Without it, pages cannot be checked one
 * by one. A file of schema version 7 or older lacks the map until it is converted.
 */
export function hasPointerMap(pages: ImagePages): boolean {
  return pages.read(1, 1).readUInt32BE(HEADER.largestRootPage) !== 0;
}

function clearUnusedBytes(pages: ImagePages, bytes: Buffer, first: number, count: number): void {
  const { pageBytes } = pages;
  const file = new FilePages(pageBytes, (page) => {
    const start = (page - first) * pageBytes;
    return start >= 0 && start < bytes.length
      ? bytes.subarray(start, start + pageBytes)
      : pages.read(page, 1);
  });
  try {
    for (let page = first; page < first + count; page++) {
      for (const { offset, length } of file.unusedBytes(page)) {
        const start = offset - (first - 1) * pageBytes;
        bytes.fill(0, start, start + length);
      }
    }
  } catch (error) {
    throw error instanceof Error && 'syscall' in error ? error : damage(messageOf(error));
  }
}
