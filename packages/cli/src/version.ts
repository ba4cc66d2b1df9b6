/** Versions that the command line shows. */
import { existsSync, readFileSync } from 'node:fs';
import { GREVY_VERSION } from '@grevy/protocol/grevy-version';

export { GREVY_VERSION };

/**
 * Returns the version with the commit as SemVer build metadata, such as `2.2.0+316c0804`. The build writes it into a file beside
 * the bundle. Without that file, it returns the plain version.
 */
export function buildVersion(): string {
  const file = new URL('version.txt', import.meta.url);
  return existsSync(file) ? readFileSync(file, 'utf8').trim() : GREVY_VERSION;
}

/** The version of the original zbctl that this program imitates. */
export const ZBCTL_VERSION = '8.3.13';
