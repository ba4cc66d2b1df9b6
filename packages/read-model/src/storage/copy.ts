/** Writes a compact copy of a read model that no broker is writing. A live file is read as an image instead (`image/`). */
import { forgetIdentity } from './identity.js';
import { checkWholeFile } from './integrity.js';
import { connect, type Database } from './sqlite.js';

/**
 * Copies the database into a new file. The copy gets an identity of its own, so its exporter does not resume from the original's
 * stored positions.
 * @param target the new file, which must not exist
 */
export function copyInto(database: Database, target: string): void {
  database.prepare('VACUUM INTO ?').run(target);
  // Open the copy without a write-ahead log, so that it remains a single file.
  const copy = connect(target, false);
  try {
    checkWholeFile(copy);
    forgetIdentity(copy);
  } finally {
    copy.close();
  }
}
