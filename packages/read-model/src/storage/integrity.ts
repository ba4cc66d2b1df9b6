/**
 * Checks a database file for damage that ordinary queries would not notice. It is meant for files that are small or not being
 * written. Large files that are in use are checked in the background instead (`scrub/scrub-pass.ts`).
 */
import { MAX_CHECKED_FILE_BYTES } from '../limits.js';
import { damage } from './damage.js';
import { findDifferingIndex } from './index-digests.js';
import { pragma } from './pragma.js';
import type { Database } from './sqlite.js';
import { checkDocuments } from './variables/document-check.js';

/**
 * A limit so high that SQLite's integrity check reports all findings. The default limit of 100 could be filled by harmless
 * findings about index entries that another SQLite version has rounded differently, which would hide real damage.
 */
const ALL_FINDINGS = 2 ** 30;

/**
 * Checks the integrity of the file if it is small.
 * @throws {Error} an error that `isDamage` recognizes, if the file is damaged
 */
export function checkIfSmall(database: Database): void {
  if (isSmall(database)) checkIntegrity(database);
}

/**
 * Checks a file of any size that is not being written.
 * @throws {Error} an error that `isDamage` recognizes, if the file is damaged
 */
export function checkWholeFile(database: Database): void {
  if (isSmall(database)) return checkIntegrity(database);
  runCheck(database, 'quick_check');
  const index = findDifferingIndex(database);
  if (index !== undefined) throw damage(`the index ${index} does not match its table`);
  checkDocuments(database);
}

/**
 * Runs SQLite's integrity check, and checks the documents of variables. SQLite looks each row up in each index, so the file has to
 * fit into memory.
 * @throws {Error} an error that `isDamage` recognizes, if the file is damaged
 */
export function checkIntegrity(database: Database): void {
  runCheck(database, 'integrity_check');
  checkDocuments(database);
}

export function isSmall(database: Database): boolean {
  return pragma(database, 'page_count') * pragma(database, 'page_size') <= MAX_CHECKED_FILE_BYTES;
}

function runCheck(database: Database, check: 'integrity_check' | 'quick_check'): void {
  const found = database
    .prepare<Record<string, string>>(`PRAGMA ${check}(${ALL_FINDINGS})`)
    .all()
    .flatMap((row) => Object.values(row))
    .find((finding) => finding !== 'ok' && !finding.includes('imprecise floating-point'));
  if (found !== undefined) throw damage(found);
}
