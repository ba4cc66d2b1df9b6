/** Distinguishes a file or a directory from its copies, which use other disk blocks and may be damaged in other places. */
import { statSync } from 'node:fs';

export function identityOnDisk(path: string): string {
  try {
    const { ino, birthtimeNs, ctimeNs } = statSync(path, { bigint: true });
    // The creation time is added, because file systems reuse inodes. It is ignored if it equals the change time, which Node.js
    // reports instead on file systems that store no creation time.
    return `${ino}@${birthtimeNs === ctimeNs ? 0 : birthtimeNs}`;
  } catch {
    // Errors are ignored: a document directory exists only after its first document, and the scrub itself reports any other
    // error.
    return 'missing';
  }
}
