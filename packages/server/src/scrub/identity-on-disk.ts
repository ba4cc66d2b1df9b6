/** Distinguishes a file or a directory from its copies, which use other disk blocks and may be damaged in other places. */
import { statSync } from 'node:fs';

export function identityOnDisk(path: string): string {
  try {
    const { ino, birthtimeNs, ctimeNs } = statSync(path, { bigint: true });
    // The inode alone is not enough, because file systems reuse inodes, so the creation time is added. On file systems that store
    // no creation time, Node.js reports the change time in its place. The value is therefore ignored if both times are equal.
    return `${ino}@${birthtimeNs === ctimeNs ? 0 : birthtimeNs}`;
  } catch {
    // Errors are ignored: a document directory exists only after its first document, and the scrub itself reports any other
    // error.
    return 'missing';
  }
}
