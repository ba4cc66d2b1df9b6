/**
 * Replaces the data file by one that has only the current entries (ADR 278). LMDB's compacting copy is not enough, because it
 * keeps the keys of deleted entries in branch pages.
 */
import { linkSync, renameSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { HEADER_KEY } from './entry-key.js';
import { DATA_FILE, LOCK_FILE, type Environment } from './environment.js';
import { REWRITTEN_BYTES_PER_COMMIT } from './limits.js';

export function copyEntries(source: Environment, target: Environment): void {
  const entries = source.getRange({ start: HEADER_KEY })[Symbol.iterator]();
  let next = entries.next();
  while (next.done !== true) {
    target.transactionSync(() => {
      for (let bytes = 0; next.done !== true && bytes < REWRITTEN_BYTES_PER_COMMIT; next = entries.next()) {
        const { key, value } = next.value;
        target.putSync(key, value, { append: true });
        bytes += key.length + value.length;
      }
    });
  }
  // The header is checked here, because the verification would accept a copy without a header as an empty checkpoint.
  if (!target.doesExist(HEADER_KEY)) throw new Error('the header is missing');
}

/**
 * Replaces the data file with the copy. The environment must be closed. Both files contain the same checkpoint, so a crash may
 * safely leave either.
 */
export function replaceDataFile(directory: string, copy: string): void {
  try {
    // Freeing a large file takes long, and the rename below would have to wait for it. A hard link in the copy's directory keeps
    // the old file alive until that directory is removed in the background.
    linkSync(join(directory, DATA_FILE), join(copy, 'replaced'));
  } catch {
    // The error is ignored, because some file systems have no hard links.
  }
  // The lock file is removed because it refers to the newest transaction of the old data file.
  rmSync(join(directory, LOCK_FILE), { force: true });
  renameSync(join(copy, DATA_FILE), join(directory, DATA_FILE));
}
