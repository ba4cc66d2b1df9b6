/** Versions that the command line shows. */
import { existsSync, readFileSync } from 'node:fs';
import { GREVY_VERSION } from '@grevy/protocol/grevy-version';

export { GREVY_VERSION };

/**
 * The release with the commit as SemVer's build metadata, such as `1.6.0+316c0804`. The build writes it beside the bundle;
 * the modules of the workspace have none.
 */
export function buildVersion(): string {
  const file = new URL('version.txt', import.meta.url);
  return existsSync(file) ? readFileSync(file, 'utf8').trim() : GREVY_VERSION;
}

/** The version of the original zbctl that this program imitates. */
export const ZBCTL_VERSION = '8.3.13';
