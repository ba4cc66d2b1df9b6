/** The files that `grevy simulate` and `grevy replay` read and write. */
import { readFile, writeFile } from 'node:fs/promises';
import { createRequire } from 'node:module';
import { resolve } from 'node:path';
import { messageOf } from '@grevy/protocol/message-of';
import type { ScenarioResource } from '@grevy/testing/simulation';
import { CommandFailure } from '../../terminal/failure.js';
import { formatLines } from '../../terminal/format-text.js';

export async function readResources(paths: readonly string[]): Promise<readonly ScenarioResource[]> {
  return Promise.all(
    paths.map(async (name) => {
      const content = await readFile(name).catch((error: unknown) => {
        throw new CommandFailure(`${name} cannot be read: ${messageOf(error)}`);
      });
      return { name, content };
    }),
  );
}

/**
 * Returns the module from which a generated test imports the test engine: `@grevy/testing` if the project has it, or else
 * `grevy/testing`.
 */
export function testingPackage(): string {
  try {
    createRequire(resolve('package.json')).resolve('@grevy/testing');
    return '@grevy/testing';
  } catch {
    return 'grevy/testing';
  }
}

/**
 * Writes a new file into the current directory, and prints its name.
 * @throws CommandFailure if the file already exists
 */
export async function writeTest(name: string, content: string | Uint8Array): Promise<void> {
  await writeFile(name, content, { flag: 'wx' }).catch((error: unknown) => {
    const isThere = error instanceof Error && 'code' in error && error.code === 'EEXIST';
    throw new CommandFailure(
      isThere
        ? `${name} already exists. Rename or remove it first.`
        : `${name} cannot be written: ${String(error)}`,
    );
  });
  process.stdout.write(formatLines(`Written: ${name}\n`));
}
