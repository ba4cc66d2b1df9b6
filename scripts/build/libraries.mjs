// The packages that applications import. Each is part of `grevy`, and all but the connectors can also be installed alone (ADR 117).
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';

export const ROOT = fileURLToPath(new URL('../../', import.meta.url));
/** What people install as `grevy`. */
export const GREVY_DIST = join(ROOT, 'packages/grevy/dist');

/** The folder of each library in `packages`, and its name in `grevy/<name>`. */
const NAMES = {
  client: 'client',
  feel: 'feel',
  dmn: 'dmn',
  'exporter-api': 'exporter',
  testing: 'testing',
  connectors: 'connectors',
};

/** Entries that add matchers to a test runner. They export nothing, and have to run whenever they are loaded. */
const SETUP_ENTRIES = ['vitest', 'jest'];

export const LIBRARIES = Object.entries(NAMES).map(([folder, name]) => {
  const directory = join(ROOT, 'packages', folder);
  const manifest = JSON.parse(readFileSync(join(directory, 'package.json'), 'utf8'));
  // Paths below `dist`, without their ending: `index`, `coverage/index`.
  const entries = Object.values(manifest.exports).filter(isPublished).map(entryOf);
  return {
    name,
    directory,
    manifest,
    entries: entries.filter((entry) => !SETUP_ENTRIES.includes(entry)),
    setupEntries: entries.filter((entry) => SETUP_ENTRIES.includes(entry)),
  };
});

/** The entry that an import such as `@grevy/feel/syntax` names, as `feel/syntax`; undefined if no library publishes it. */
export function libraryEntryOf(specifier) {
  for (const { name, manifest } of LIBRARIES) {
    if (specifier !== manifest.name && !specifier.startsWith(`${manifest.name}/`)) continue;
    const exported = manifest.exports[`.${specifier.slice(manifest.name.length)}`];
    return isPublished(exported) ? `${name}/${entryOf(exported)}` : undefined;
  }
  return undefined;
}

/** The libraries that one needs at run time, itself among them. Of the connectors, the others bundle the part that they use. */
export function librariesNeededBy(library) {
  const needed = LIBRARIES.filter(
    ({ name, manifest }) =>
      name !== 'connectors' && manifest.name in (library.manifest.devDependencies ?? {}),
  );
  return [...new Set([library, ...needed.flatMap(librariesNeededBy)])];
}

/** An export without the condition `import` is for our other packages, which bundle it. */
function isPublished(exported) {
  return 'import' in exported;
}

function entryOf(exported) {
  return exported.import.default.slice('./dist/'.length, -'.js'.length);
}
