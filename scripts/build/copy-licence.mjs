// npm packs only what is in a package's own folder, so each package that people install gets a copy of these files.
import { copyFileSync } from 'node:fs';
import { join } from 'node:path';
import { LIBRARIES, ROOT } from './libraries.mjs';

export const LICENCE_FILES = ['LICENSE', 'NOTICE'];

/** Installed beside `grevy` by those who need them. */
export const SEPARATE_PACKAGES = ['connector-kafka', 'exporters/kafka', 'exporters/redis'];

export function copyLicence() {
  const folders = [
    ...LIBRARIES.map(({ directory }) => directory),
    ...['grevy', ...SEPARATE_PACKAGES].map((name) => join(ROOT, 'packages', name)),
  ];
  for (const folder of folders) {
    for (const file of LICENCE_FILES) copyFileSync(join(ROOT, file), join(folder, file));
  }
}
