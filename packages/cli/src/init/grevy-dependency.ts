/**
 * How a new project gets the Grevy that wrote it. Grevy is not on the npm registry, so a version alone would install whatever
 * somebody else publishes under that name.
 */
import { execFile } from 'node:child_process';
import { mkdir, realpath } from 'node:fs/promises';
import { join, sep } from 'node:path';
import { promisify } from 'node:util';
import { CommandFailure } from '../terminal/failure.js';
import { GREVY_VERSION } from '../version.js';
import type { Manifest } from './project-manifest.js';

const VENDOR_FOLDER = 'vendor';

/** A path or a URL, in contrast to a version, a range or a tag. */
const LOCATION = /[:/]/;

/**
 * What the project's manifest says already, if that has installed the running Grevy. Otherwise the running Grevy is packed
 * into the project, which then does not depend on anything outside its folder.
 * @param grevyFolder the package `grevy` that is running
 * @throws CommandFailure when npm cannot pack it
 */
export async function grevyDependency(
  folder: string,
  existing: Manifest,
  grevyFolder: string,
): Promise<string> {
  const named = existing.dependencies?.['grevy'] ?? existing.devDependencies?.['grevy'];
  if (named !== undefined && LOCATION.test(named) && (await isInstalledIn(folder, grevyFolder))) return named;
  const vendor = join(folder, VENDOR_FOLDER);
  await mkdir(vendor, { recursive: true });
  const shell = process.platform === 'win32';
  const args = ['pack', shell ? `"${grevyFolder}"` : grevyFolder, '--ignore-scripts', '--loglevel=error'];
  // With a prefix of its own, npm does not take the project for part of a workspace above it.
  await promisify(execFile)('npm', [...args, '--prefix=.'], { cwd: vendor, shell }).catch(
    (cause: unknown) => {
      throw new CommandFailure(`npm cannot pack Grevy for the project: ${String(cause)}`, { cause });
    },
  );
  return `file:${VENDOR_FOLDER}/grevy-${GREVY_VERSION}.tgz`;
}

async function isInstalledIn(folder: string, grevyFolder: string): Promise<boolean> {
  const installed = await realpath(join(folder, 'node_modules/grevy')).catch(() => undefined);
  // Installed from a git URL or a clone, the running package lies below the installed one.
  return installed !== undefined && ((await realpath(grevyFolder)) + sep).startsWith(installed + sep);
}
