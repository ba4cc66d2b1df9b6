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
  const entries = Object.values(manifest.exports).map(entryOf);
  return {
    name,
    directory,
    manifest,
    entries: entries.filter((entry) => !SETUP_ENTRIES.includes(entry)),
    setupEntries: entries.filter((entry) => SETUP_ENTRIES.includes(entry)),
  };
});

/** The entry that an import such as `@grevy/feel/syntax` names, as `feel/syntax`; undefined if it is of no library. */
export function libraryEntryOf(specifier) {
  for (const { name, manifest } of LIBRARIES) {
    if (specifier !== manifest.name && !specifier.startsWith(`${manifest.name}/`)) continue;
    return `${name}/${entryOf(manifest.exports[`.${specifier.slice(manifest.name.length)}`])}`;
  }
  return undefined;
}

/** The libraries that one needs at run time, itself among them. */
export function librariesNeededBy(library) {
  const needed = LIBRARIES.filter(
    ({ manifest }) => manifest.name in (library.manifest.devDependencies ?? {}),
  );
  return [...new Set([library, ...needed.flatMap(librariesNeededBy)])];
}

function entryOf(exported) {
  return exported.import.default.slice('./dist/'.length, -'.js'.length);
}
