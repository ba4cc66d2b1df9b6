/**
 * Avoids a crash of lmdb 3.5. If the list of free pages is empty, and a commit frees so many pages that their record needs an
 * overflow page, `mdb_page_alloc` reads a key from the list's empty root. The list of every snapshot and backup is empty.
 */
import { ABORT } from 'lmdb';
import { HEADER_KEY } from './entry-key.js';
import type { Environment } from './environment.js';

/** Gives an empty list a small record, by writing the header again unchanged. Each later commit leaves a record of its own. */
export function seedFreeList(environment: Environment): void {
  environment.transactionSync(() => {
    // The library declares the statistics as an empty object.
    const { free } = environment.getStats() as { free: { entryCount: number } };
    const header = free.entryCount === 0 ? environment.getBinary(HEADER_KEY) : undefined;
    if (header === undefined) return ABORT;
    environment.putSync(HEADER_KEY, header);
    return undefined;
  });
}
