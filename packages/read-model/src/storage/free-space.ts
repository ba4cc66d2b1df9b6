/** Gives the pages of removed rows back to the file system. */
import { closeSync, fsyncSync, openSync, renameSync, rmSync, statSync } from 'node:fs';
import {
  LOCK_TIMEOUT_MS,
  MAX_FREE_PAGE_SHARE,
  MAX_FREE_PAGES,
  MIN_RELEASED_PAGES,
  PAGES_PER_CLEANUP,
} from '../limits.js';
import { openDatabase } from './open-database.js';
import { pragma } from './pragma.js';
import type { Database } from './sqlite.js';

/** Rejects with the number of missing bytes unless the read model's disk has space for this many more bytes. */
export type RequireSpace = (bytes: number, purpose: string) => Promise<void>;

/** The value of SQLite's `auto_vacuum` with which a file can shrink step by step. */
const INCREMENTAL = 2;

/**
 * Releases one batch of free pages. A small share of free pages is kept, because new rows will use them.
 * @param keptPages the number of additional free pages to keep
 * @returns whether there may be more to release
 */
export function releaseFreePages(database: Database, keptPages = 0): boolean {
  if (!hasManyFreePages(database, keptPages)) return false;
  database.exec(`PRAGMA incremental_vacuum(${PAGES_PER_CLEANUP})`);
  // The file only shrinks at a WAL checkpoint. Switch off the busy timeout, so that the checkpoint does not wait for a
  // long-running search.
  database.exec('PRAGMA busy_timeout = 0');
  try {
    database.exec('PRAGMA wal_checkpoint(TRUNCATE)');
  } finally {
    database.exec(`PRAGMA busy_timeout = ${LOCK_TIMEOUT_MS}`);
  }
  return hasManyFreePages(database, keptPages);
}

/**
 * Rewrites a database file of schema version 7 or older with SQLite's incremental `auto_vacuum`, so that the file can shrink. The
 * file must not be open elsewhere.
 * @throws {Error} if the file cannot be copied, for instance on a full disk; it is unchanged then
 */
export async function makeShrinkable(file: string, requireSpace?: RequireSpace): Promise<void> {
  const copy = `${file}.compacting`;
  rmSync(copy, { force: true });
  const database = openDatabase(file);
  try {
    if (isShrinkable(database)) return;
    const checkpoint = database.prepare<{ busy: number }>('PRAGMA wal_checkpoint(TRUNCATE)').get();
    if (checkpoint?.busy !== 0) throw new Error('Another program is reading the file.');
    await requireSpace?.(statSync(file).size, 'a copy of the history');
    database.exec('PRAGMA auto_vacuum = INCREMENTAL');
    database.prepare('VACUUM INTO ?').run(copy);
    syncFile(copy);
  } catch (error) {
    rmSync(copy, { force: true });
    throw error;
  } finally {
    database.close();
  }
  // Remove SQLite's side files, which belong to the old file. No data is lost, because the write-ahead log is empty.
  for (const part of ['-wal', '-shm']) rmSync(file + part, { force: true });
  renameSync(copy, file);
  // The copy has no write-ahead log yet, and only a writing connection can create one.
  openDatabase(file).close();
}

export function isShrinkable(database: Database): boolean {
  return pragma(database, 'auto_vacuum') === INCREMENTAL;
}

export function hasManyFreePages(database: Database, keptPages = 0): boolean {
  if (!isShrinkable(database)) return false;
  const allowed = Math.max(MIN_RELEASED_PAGES, pragma(database, 'page_count') * MAX_FREE_PAGE_SHARE);
  return pragma(database, 'freelist_count') > Math.min(allowed, MAX_FREE_PAGES) + keptPages;
}

function syncFile(file: string): void {
  const descriptor = openSync(file, 'r+');
  try {
    fsyncSync(descriptor);
  } finally {
    closeSync(descriptor);
  }
}
