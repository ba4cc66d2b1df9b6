/** Writes a compact copy of a read model that no broker is writing. A live file is read as an image instead (`image/`). */
import { forgetIdentity } from './identity.js';
import { checkWholeFile } from './integrity.js';
import { connect, type Database } from './sqlite.js';

/**
 * Copies the database into a new read model, whose exporter does not continue at this file's positions.
 * @param target the new file, which must not exist
 */
export function copyInto(database: Database, target: string): void {
  database.prepare('VACUUM INTO ?').run(target);
  // Without a write-ahead log, the copy stays one file.
  const copy = connect(target, false);
  try {
    checkWholeFile(copy);
    forgetIdentity(copy);
  } finally {
    copy.close();
  }
}
