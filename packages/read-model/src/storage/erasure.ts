/**
 * Removes the remains of deleted rows from the file and its write-ahead log, in short steps (ADR 278). `secure_delete` misses the
 * copies that SQLite leaves when it moves rows between pages, and whatever an older release has deleted.
 *
 * Invariants:
 *  1. The file is written only under the write lock and with an empty write-ahead log, so its pages are current and stay so.
 *  2. Only unused bytes are overwritten, so neither a reader nor a power cut can meet a half-written page.
 */
import { fsyncSync, readSync, statSync, writeSync } from 'node:fs';
import { ERASED_PAGES_PER_STEP, ERASURE_LOCK_TIMEOUT_MS, PAGES_PER_CLEANUP } from '../limits.js';
import type { ByteRange } from './b-tree-page.js';
import { FilePages } from './file-pages.js';
import { isShrinkable } from './free-space.js';
import { pragma } from './pragma.js';
import { connect, type Database } from './sqlite.js';
import { inTransaction } from './transaction.js';

/**
 * The highest page that remains to be erased, or 0 when all are done. Pages are erased from last to first, so that none is missed
 * when SQLite shrinks the file by moving pages towards the front.
 */
export type ErasureCursor = 'start' | number;

export class FileErasure {
  readonly #database: Database;
  readonly #pageBytes: number;

  /**
   * Opens a connection for erasing the file.
   * @param descriptor a file descriptor of `file` that is open for writing
   */
  constructor(
    private readonly file: string,
    private readonly descriptor: number,
  ) {
    this.#database = connect(file, false);
    this.#database.exec(`PRAGMA busy_timeout = ${ERASURE_LOCK_TIMEOUT_MS}; PRAGMA synchronous = NORMAL`);
    this.#pageBytes = pragma(this.#database, 'page_size');
  }

  /** Erases the next pages and returns the new cursor. The cursor is unchanged while readers or writers block the step. */
  step(cursor: ErasureCursor): ErasureCursor {
    try {
      return cursor === 'start' ? this.#releaseFreePages() : this.#overwriteUpTo(cursor);
    } catch (error) {
      if (String(error).includes('database is locked')) return cursor;
      throw error;
    }
  }

  close(): void {
    this.#database.close();
  }

  #releaseFreePages(): ErasureCursor {
    const database = this.#database;
    if (!isShrinkable(database))
      throw new Error('The read model has an older format, which a restart converts.');
    if (!this.#emptyLog()) return 'start';
    const isReleased = inTransaction(database, () => {
      database.exec(`PRAGMA incremental_vacuum(${PAGES_PER_CLEANUP})`);
      return pragma(database, 'freelist_count') === 0;
    });
    return isReleased && this.#emptyLog() ? pragma(database, 'page_count') : 'start';
  }

  #overwriteUpTo(last: number): number {
    const next = Math.max(0, last - ERASED_PAGES_PER_STEP);
    if (this.#mayHaveRemains(next + 1, last)) {
      if (!this.#emptyLog() || !inTransaction(this.#database, () => this.#overwrite(next + 1, last)))
        return last;
      fsyncSync(this.descriptor);
    }
    return next > 0 || this.#emptyLog() ? next : last;
  }

  /**
   * Whether the pages from `first` to `last` may still contain bytes of deleted data. They are read without the write lock, so
   * that this check does not block writers.
   */
  #mayHaveRemains(first: number, last: number): boolean {
    try {
      return this.#remainsIn(first, last).length > 0;
    } catch {
      // The pages were read without the database's write lock, so a concurrent write may have caused the error. They are
      // therefore treated as needing erasure. If they are really damaged, reading them again under the lock will show it.
      return true;
    }
  }

  #overwrite(first: number, last: number): boolean {
    if (statSync(`${this.file}-wal`).size > 0) return false;
    const zeros = Buffer.alloc(this.#pageBytes);
    for (const { offset, length } of this.#remainsIn(first, last))
      writeSync(this.descriptor, zeros, 0, length, offset);
    // This empty write makes the other connections drop their cached pages. They would otherwise write the erased bytes back from
    // their caches.
    this.#database.exec(`PRAGMA user_version = ${pragma(this.#database, 'user_version')}`);
    return true;
  }

  #remainsIn(first: number, last: number): readonly ByteRange[] {
    const pages = new FilePages(this.#pageBytes, (page) => {
      const bytes = Buffer.allocUnsafe(this.#pageBytes);
      return bytes.subarray(0, readSync(this.descriptor, bytes, 0, bytes.length, (page - 1) * bytes.length));
    });
    const length = Math.min(last, pragma(this.#database, 'page_count')) - first + 1;
    return Array.from({ length }, (_, index) => pages.unusedBytes(first + index)).flat();
  }

  /** Empties the write-ahead log. A passive checkpoint first does most of the work without blocking writers. */
  #emptyLog(): boolean {
    this.#database.exec('PRAGMA wal_checkpoint(PASSIVE)');
    return this.#database.prepare<{ busy: number }>('PRAGMA wal_checkpoint(TRUNCATE)').get()?.busy === 0;
  }
}
