/**
 * Avoids an out-of-bounds read in lmdb 3.5, which fails a commit or kills the process (ADR 330). LMDB loads its records of free
 * pages on demand, from the newest to the oldest. If it has to load more of them while a commit is writing those records,
 * `mdb_page_alloc` can read a key from a leaf that the commit has just emptied. That cannot happen once the oldest record is
 * loaded, so this module makes LMDB load all of them first.
 */
import { ABORT } from 'lmdb';
import { HEADER_KEY } from './entry-key.js';
import { type Environment, statisticsOf } from './environment.js';
import { FREE_LIST_PROBE_PAGES } from './limits.js';

/**
 * Adds a record to LMDB's list of free pages if that list is empty, as it is in a snapshot or backup. `loadFreeList`, which works
 * around a bug in LMDB, needs at least one record there. Every commit adds a record, so one call after opening is enough.
 */
export function seedFreeList(environment: Environment): void {
  environment.transactionSync(() => {
    const header =
      statisticsOf(environment).free.entryCount === 0 ? environment.getBinary(HEADER_KEY) : undefined;
    if (header === undefined) return ABORT;
    environment.putSync(HEADER_KEY, header);
    return undefined;
  });
}

/**
 * Makes LMDB load its whole list of free pages before the commit. It does so by storing and removing large values, which makes
 * LMDB search that list for contiguous pages. The search stops at the first fit, so several sizes are tried.
 */
export function loadFreeList(environment: Environment): void {
  const { pageSize } = statisticsOf(environment);
  for (const pages of FREE_LIST_PROBE_PAGES) {
    // The value is half a page short of the full size, to leave space for LMDB's own header.
    environment.putSync(HEADER_KEY, Buffer.alloc((pages - 0.5) * pageSize));
    environment.removeSync(HEADER_KEY);
  }
}
