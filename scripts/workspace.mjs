// The packages of the workspace, and which of them depend on which.
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';

export const ROOT = fileURLToPath(new URL('../', import.meta.url));
/** The oldest version of Node.js that Grevy supports, such as `26.2`. */
export const OLDEST_NODE = JSON.parse(readFileSync(join(ROOT, 'package.json'), 'utf8')).engines.node.slice(
  '>='.length,
);
export const TEST_SUPPORT = 'packages/test-support';

/** The manifest of each package by its folder, such as `packages/exporters/kafka`. */
const MANIFESTS = new Map(
  ['packages', 'packages/exporters']
    .flatMap((parent) => readdirSync(join(ROOT, parent)).map((name) => `${parent}/${name}`))
    .filter((folder) => existsSync(join(ROOT, folder, 'package.json')))
    .map((folder) => [folder, JSON.parse(readFileSync(join(ROOT, folder, 'package.json'), 'utf8'))]),
);
const FOLDERS = new Map([...MANIFESTS].map(([folder, { name }]) => [name, folder]));

/** The folder of the package that contains a path of the repository. */
export const packageOfPath = (path) =>
  [...MANIFESTS.keys()].find((folder) => `${path}/`.startsWith(`${folder}/`));

/** The folder of the package that an import such as `@grevy/feel/syntax` names; undefined for a library from outside. */
export const packageOfImport = (specifier) => FOLDERS.get(/^(@[^/]+\/)?[^/]+/.exec(specifier)?.[0]);

/** The package and those that it depends on, directly or through others. Bundled packages are `devDependencies`. */
export function withDependencies(folder, found = new Set()) {
  if (found.has(folder)) return found;
  found.add(folder);
  const { dependencies, devDependencies } = MANIFESTS.get(folder);
  for (const name of Object.keys({ ...dependencies, ...devDependencies })) {
    if (FOLDERS.has(name)) withDependencies(FOLDERS.get(name), found);
  }
  return found;
}
