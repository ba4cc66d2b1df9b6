/**
 * Masks passwords in the log file of `nats-server`. The server logs the URL of a route that a reload removes, including the
 * password, and no setting prevents that. The password is overwritten in place, which does not disturb the server's appends.
 */
import { open, readdir } from 'node:fs/promises';
import { join } from 'node:path';

const PASSWORD_IN_URL = /(?<=nats:\/\/[\w-]+:)[\w-]+(?=@)/g;

/**
 * Overwrites the passwords in the server's log files with asterisks.
 * @param directory the directory of the `nats-server`
 */
export async function maskServerLog(directory: string): Promise<void> {
  // Rotated log files are masked too, because the log may have been rotated during the reload.
  const names = (await readdir(directory)).filter((name) => name.startsWith('server.log'));
  for (const name of names) {
    const file = await open(join(directory, name), 'r+');
    try {
      // In latin1, a string index equals the byte offset in the file.
      const text = await file.readFile('latin1');
      for (const { 0: password, index } of text.matchAll(PASSWORD_IN_URL)) {
        await file.write('*'.repeat(password.length), index);
      }
    } finally {
      await file.close();
    }
  }
}
