// Makes a library installable alone: `prepack` and `postpack` of @grevy/client, feel, dmn, exporter-api and testing.
// `commonjs` only adds what `require` needs, for an application that links the folder (`prepare-library.mjs`).
//
// In the workspace `dist` holds one module per source file, and these import other packages of the workspace, which no
// registry has. While npm packs, `dist` holds the library as it is in `grevy`, with the libraries that it needs.
// Afterwards the modules are back.
import { cpSync, existsSync, renameSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { markAsCommonJs, specifierOf, writeGenerated } from './generated-files.mjs';
import { GREVY_DIST, LIBRARIES, librariesNeededBy } from './libraries.mjs';
import { SHARED_DIST, sharedPackagesNeededBy } from './shared-packages.mjs';

const [step] = process.argv.slice(2);
const library = LIBRARIES.find(({ directory }) => directory === process.cwd());
const dist = join(library.directory, 'dist');
const modules = join(library.directory, '.dist-modules');

if (step === 'commonjs') {
  // npm also prepares while it packs; then the archive has it already.
  if (!existsSync(modules)) addCommonJs(dist);
} else {
  if (existsSync(modules)) restoreModules();
  if (step === 'prepack') replaceModules();
}

function restoreModules() {
  rmSync(dist, { recursive: true, force: true });
  renameSync(modules, dist);
}

function replaceModules() {
  const staged = join(library.directory, '.dist-bundle');
  rmSync(staged, { recursive: true, force: true });
  addCommonJs(staged);
  const bundled = join(staged, 'bundled', library.name);
  cpSync(join(GREVY_DIST, library.name), bundled, { recursive: true });
  writeEntries(staged, bundled, (specifier) => `export * from '${specifier}';`);
  renameSync(dist, modules);
  renameSync(staged, dist);
}

function addCommonJs(target) {
  if (!existsSync(join(GREVY_DIST, 'cjs', library.name))) {
    throw new Error(
      `${library.manifest.name} is not built. Run "npm ci" and "npm run build" at the root of the clone first.`,
    );
  }
  const bundled = join(target, 'bundled/cjs');
  for (const { name } of librariesNeededBy(library)) {
    cpSync(join(GREVY_DIST, 'cjs', name), join(bundled, name), { recursive: true });
    for (const shared of sharedPackagesNeededBy(join(bundled, name, 'bundle.js')))
      cpSync(join(SHARED_DIST, shared), join(target, 'bundled/third-party', shared), { recursive: true });
  }
  markAsCommonJs(bundled);
  const cjs = join(target, 'cjs');
  writeEntries(cjs, join(bundled, library.name), (specifier) => `module.exports = require('${specifier}');`);
  markAsCommonJs(cjs);
}

/** Writes each entry where `exports` names it, as a module that leads to the bundled one. */
function writeEntries(target, bundled, reExport) {
  for (const entry of [...library.entries, ...library.setupEntries]) {
    const module = join(target, entry);
    const specifier = specifierOf(module, join(bundled, entry));
    writeGenerated(`${module}.js`, reExport(specifier));
    writeGenerated(`${module}.d.ts`, `export * from '${specifier}';`);
  }
}
