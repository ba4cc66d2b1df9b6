/** Gives each file a random identity, which distinguishes it from an earlier file at the same path. */
import type { Runtime } from '@grevy/protocol';
import { pragma } from './pragma.js';
import type { Database } from './sqlite.js';

const IDENTITIES = 2 ** 31;

export function identityOf(database: Database, runtime: Runtime): number {
  const stored = () => pragma(database, 'application_id');
  if (stored() === 0) {
    database.exec(`PRAGMA application_id = ${1 + Math.floor(runtime.random() * (IDENTITIES - 1))}`);
  }
  return stored();
}

/** Removes the file's identity, so that the next call of `identityOf` gives it a new one. */
export function forgetIdentity(database: Database): void {
  database.exec('PRAGMA application_id = 0');
}
