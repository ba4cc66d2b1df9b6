/** Writes a compact copy of a read model that no broker is writing. A live file is read as an image instead (`image/`). */
import { forgetIdentity } from './identity.js';
import { checkWholeFile } from './integrity.js';
import { connect, type Database } from './sqlite.js';

/** @param target must not exist. It becomes a read model of its own: its exporter does not go on with positions of this one. */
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
