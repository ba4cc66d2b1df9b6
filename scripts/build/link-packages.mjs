// Links the packages of the workspace into node_modules, as `npm ci` does. A checkout that has pulled a new package then builds
// without another install.
import { existsSync, symlinkSync } from 'node:fs';
import { dirname, join, relative } from 'node:path';
import { FOLDERS, ROOT } from '../workspace.mjs';

export function linkNewPackages() {
  for (const [name, folder] of FOLDERS) {
    const link = join(ROOT, 'node_modules', name);
    if (!existsSync(link) && existsSync(dirname(link)))
      symlinkSync(relative(dirname(link), join(ROOT, folder)), link, 'junction');
  }
}
