/** Replaces a file so that a crash leaves either the old content or the new one, never a mixture. */
import { rm, writeFile } from 'node:fs/promises';
import { dirname } from 'node:path';
import { syncDirectory } from '@grevy/log';
import { rename } from '@grevy/runtime/rename';

/**
 * Writes a file's new content in one atomic step.
 * @param mode the permissions of the new file; by default they follow from the umask
 */
export async function writeFileAtomically(path: string, content: string, mode?: number): Promise<void> {
  const temporary = `${path}.tmp`;
  await writeFile(temporary, content, { mode, flush: true });
  await rename(temporary, path);
  await syncDirectory(dirname(path));
}

/** Removes a file, if there is one, so that a power cut does not bring it back. */
export async function removeFileDurably(path: string): Promise<void> {
  await rm(path, { force: true });
  await syncDirectory(dirname(path));
}
