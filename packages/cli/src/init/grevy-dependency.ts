/**
 * Makes a new project depend on the running Grevy. Grevy is not on the npm registry, so a plain version would install whatever
 * somebody else publishes under that name.
 */
import { exec } from 'node:child_process';
import { existsSync } from 'node:fs';
import { cp, mkdtemp, readFile, realpath, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { isAbsolute, join, normalize, sep } from 'node:path';
import { promisify } from 'node:util';
import { CommandFailure } from '../terminal/failure.js';
import { prettyJson } from '../terminal/output.js';
import { GREVY_VERSION } from '../version.js';
import type { Manifest } from './project-manifest.js';

const VENDOR_FOLDER = 'vendor';

/** A URL that also works on a colleague's machine, or the short form `owner/repository`. */
const REMOTE =
  /^(?:(?:git\+)?(?:https?|ssh)|git|github|gitlab|bitbucket):|^git@|^[\w-]+\/[\w.-]+(?<!\.tgz)(?:#.*)?$/;
const ARCHIVE = /^(?:file:)?([^:]+\.tgz)$/;

/**
 * Returns the dependency specifier for `grevy`. An existing specifier is kept if it has installed the running Grevy and also
 * works in a clone of the project. Otherwise the running Grevy is packed into the project's folder.
 * @param grevyFolder the folder of the running `grevy` package
 * @throws CommandFailure if npm cannot pack the package
 */
export async function grevyDependency(
  folder: string,
  existing: Manifest,
  grevyFolder: string,
): Promise<string> {
  const named = existing.dependencies?.['grevy'] ?? existing.devDependencies?.['grevy'];
  if (named !== undefined && isFoundFromClone(named) && (await isInstalledIn(folder, grevyFolder)))
    return named;
  const staged = await mkdtemp(join(tmpdir(), 'grevy-init-'));
  try {
    await copyPackage(grevyFolder, staged);
    const archive = await pack(staged);
    await cp(join(staged, archive), join(folder, VENDOR_FOLDER, archive), {
      force: false,
      errorOnExist: true,
    });
    return `file:${VENDOR_FOLDER}/${archive}`;
  } finally {
    await rm(staged, { recursive: true });
  }
}

export function isFoundFromClone(dependency: string): boolean {
  const archive = ARCHIVE.exec(dependency)?.[1];
  if (archive === undefined) return REMOTE.test(dependency);
  return !isAbsolute(archive) && !/^(\.\.|~)/.test(normalize(archive));
}

/**
 * Copies the package without its npm scripts, because they need a clone, and some versions of npm run them even when told not to.
 */
export async function copyPackage(grevyFolder: string, target: string): Promise<void> {
  // If Grevy was installed from a git URL, the package has the repository's layout, with `package.json` two folders up.
  const source = existsSync(join(grevyFolder, 'package.json')) ? grevyFolder : join(grevyFolder, '../..');
  const manifest = JSON.parse(await readFile(join(source, 'package.json'), 'utf8')) as {
    files: readonly string[];
  };
  for (const file of ['LICENSE', 'README.md', ...manifest.files]) {
    if (existsSync(join(source, file))) await cp(join(source, file), join(target, file), { recursive: true });
  }
  // Include the manual, because the project's AGENTS.md refers to it. In a clone, the manual is in the repository's root.
  const manual = join(source, '../../docs');
  if (!existsSync(join(target, 'docs')) && existsSync(join(manual, 'reference/bpmn-xml.md')))
    await cp(manual, join(target, 'docs'), { recursive: true });
  await writeFile(
    join(target, 'package.json'),
    prettyJson({ ...manifest, scripts: undefined, workspaces: undefined }),
  );
}

/**
 * Runs `npm pack` in the folder.
 * @returns the name of the archive, which is written into the same folder
 */
async function pack(folder: string): Promise<string> {
  await promisify(exec)('npm pack --loglevel=error', { cwd: folder }).catch((cause: unknown) => {
    throw new CommandFailure(`npm cannot pack Grevy for the project: ${String(cause)}`, { cause });
  });
  return `grevy-${GREVY_VERSION}.tgz`;
}

async function isInstalledIn(folder: string, grevyFolder: string): Promise<boolean> {
  const installed = await realpath(join(folder, 'node_modules/grevy')).catch(() => undefined);
  // If Grevy was installed from a git URL or a clone, the running package is a subfolder of `node_modules/grevy`.
  return installed !== undefined && ((await realpath(grevyFolder)) + sep).startsWith(installed + sep);
}
