/** `grevy example [--forms FOLDER]`: prints or writes an example process for trying out Grevy. */
import { existsSync } from 'node:fs';
import { mkdir, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { LEAVE_REQUEST_FILES } from '../../example/leave-request.js';
import { PRINTED_ORDER_PROCESS } from '../../example/order-process.js';
import { CommandFailure } from '../../terminal/failure.js';
import { formatLines } from '../../terminal/format-text.js';

/**
 * Writes the example with forms into `folder`. Without a folder, it prints the example process that has no forms.
 * @throws CommandFailure if one of the files exists
 */
export async function example(folder: string | undefined): Promise<void> {
  if (folder === undefined) {
    process.stdout.write(PRINTED_ORDER_PROCESS);
    return;
  }
  const files = Object.entries(LEAVE_REQUEST_FILES).map(([name, text]) => ({
    path: join(folder, name),
    text,
  }));
  const existing = files.find(({ path }) => existsSync(path));
  if (existing !== undefined)
    throw new CommandFailure(`${existing.path} exists. Choose another folder, or remove the file.`);
  await mkdir(folder, { recursive: true });
  for (const { path, text } of files) await writeFile(path, text);
  const paths = files.map(({ path }) => `  ${path}\n`).join('');
  process.stdout.write(
    formatLines(
      `Wrote a leave request with two forms:\n${paths}\nDeploy all three with grevy deploy, then open /tasklist on the REST port.\n`,
    ),
  );
}
