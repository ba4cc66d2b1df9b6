/** Reads the files of a deployment. Each is named by its path, unless `--resource-names` has a name at the same position. */
import type { Resource } from '@grevy/client';
import { readFile } from 'node:fs/promises';
import type { FlagValues } from '../terminal/flag-options.js';
import type { Flag } from '../terminal/flag.js';
import { logLine } from './log-line.js';
import { SilentFailure, ZbctlFailure } from './zbctl-command.js';

export const RESOURCE_NAMES_FLAG: Flag = {
  name: 'resourceNames',
  type: 'strings',
  description: 'Names of the resources by position, separated by commas; by default the paths',
};

/**
 * Reads the files as deployment resources.
 * @param what the noun for the paths in an error message
 * @throws ZbctlFailure if a file cannot be read or there are more names than paths
 */
export async function resourcesOf(
  paths: readonly string[],
  flags: FlagValues,
  what: 'resource' | 'process',
): Promise<readonly Required<Resource>[]> {
  const names = flags.list('resourceNames');
  if (names.length > paths.length) {
    throw new ZbctlFailure(
      `there are more resource names (${names.length}) than ${what} paths (${paths.length})`,
    );
  }
  const resources: Required<Resource>[] = [];
  // The files are read in order, so the error names the first unreadable one.
  for (const [index, path] of paths.entries()) resources.push(await resourceOf(path, names[index]));
  return resources;
}

async function resourceOf(path: string, name: string | undefined): Promise<Required<Resource>> {
  const content = await readFile(path).catch((error: unknown) => {
    const reason = reasonOf(error);
    const problem = `${reason === DIRECTORY ? 'read' : 'open'} ${path}: ${reason}`;
    if (name !== undefined) throw new ZbctlFailure(problem);
    logLine(problem);
    throw new SilentFailure();
  });
  return { name: name ?? path, content };
}

/** The error text for a folder, which can be opened but not read. */
const DIRECTORY = 'is a directory';

function reasonOf(error: unknown): string {
  const code = error instanceof Error && 'code' in error ? error.code : undefined;
  switch (code) {
    case 'ENOENT':
      return 'no such file or directory';
    case 'EACCES':
      return 'permission denied';
    case 'EISDIR':
      return DIRECTORY;
    default:
      return String(code ?? error);
  }
}
