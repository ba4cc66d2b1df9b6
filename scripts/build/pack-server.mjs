// `prepack` and `postpack` of the package grevy. A build has made its code; while npm packs, the folder also holds the
// README with the pages and examples that it links to.
import { cpSync, existsSync, rmSync } from 'node:fs';
import { basename, join } from 'node:path';
import { GREVY_DIST, ROOT } from './libraries.mjs';

const MANUAL = ['README.md', 'CHANGELOG.md', 'CONTRIBUTING.md', 'SECURITY.md', 'docs', 'examples'];
/** What running an example leaves in its folder. */
const LEFT_OUT = ['node_modules', 'package-lock.json', 'grevy-data', 'coverage'];

const [step] = process.argv.slice(2);
const folder = join(ROOT, 'packages/grevy');

for (const name of MANUAL) rmSync(join(folder, name), { recursive: true, force: true });
if (step === 'prepack') {
  if (!existsSync(join(GREVY_DIST, 'main.js'))) {
    throw new Error('grevy is not built. Run "npm ci" and "npm run build" at the root of the clone first.');
  }
  const filter = (path) => !LEFT_OUT.includes(basename(path));
  for (const name of MANUAL) cpSync(join(ROOT, name), join(folder, name), { recursive: true, filter });
}
