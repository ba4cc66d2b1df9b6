/**
 * Keeps the indexes of correlation keys right when another build of Node.js opens the file. They contain `lower()`, which changes
 * only ASCII letters in the official builds, but all letters in an SQLite with ICU. The other build would miss the entry of
 * `MÜLLER-1`, and report the file as damaged. So the view `caseFolding` says how the indexes were written.
 */
import { isSmall } from './integrity.js';
import type { Database } from './sqlite.js';
import { inTransaction } from './transaction.js';

const LETTER = 'Ü';

/** Whether the indexes may have been written with another `lower()` than this connection has. */
export function hasOtherCaseFolding(database: Database): boolean {
  if (!exists(database, 'messagesByLooseKey')) return false;
  // A file of 2.0 or older does not say how it was written. If it is large, it counts as written by an official build, so that
  // the first start of such a build does not read the whole history.
  const assumed = isSmall(database) ? undefined : LETTER;
  return (storedFolding(database) ?? assumed) !== ownFolding(database);
}

/** Rebuilds the indexes if they need it, and notes how they are written from now on. */
export function adoptCaseFolding(database: Database): void {
  if (storedFolding(database) === ownFolding(database)) return;
  inTransaction(database, () => {
    if (hasOtherCaseFolding(database))
      database.exec('REINDEX messagesByLooseKey; REINDEX messageSubscriptionsByLooseKey');
    database.exec(`DROP VIEW IF EXISTS caseFolding;
      CREATE VIEW caseFolding AS SELECT '${ownFolding(database)}' AS folded`);
  });
}

function storedFolding(database: Database): string | undefined {
  if (!exists(database, 'caseFolding')) return undefined;
  return database.prepare<{ folded: string }>('SELECT folded FROM caseFolding').get()?.folded;
}

function ownFolding(database: Database): string | undefined {
  return database.prepare<{ folded: string }>('SELECT lower(?) AS folded').get(LETTER)?.folded;
}

function exists(database: Database, name: string): boolean {
  return database.prepare('SELECT 1 FROM sqlite_master WHERE name = ?').get(name) !== undefined;
}
