// The modules that a server and a standalone gateway load at their start, as the built packages import them.
import { readFileSync } from 'node:fs';
import { dirname, resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import { expect, it } from 'vitest';

const PACKAGES = fileURLToPath(new URL('../../packages/', import.meta.url));
const STARTS = ['cli/dist/commands/server/start.js', 'server/dist/standalone-gateway.js'];

interface Entry {
  readonly default: string;
}
interface Manifest {
  /** Some packages are there for `require` as well. */
  readonly exports: Readonly<Record<string, Entry | { readonly import: Entry }>>;
}

/** The file behind an import of one of our packages; undefined for those of others. */
function fileOf(name: string, importer: string): string | undefined {
  if (name.startsWith('.')) return resolve(dirname(importer), name);
  const [, own, rest = ''] = /^@grevy\/([^/]+)(\/.*)?$/.exec(name) ?? [];
  if (own === undefined) return undefined;
  const directory = own.replace(/^exporter-(?!api$)/, 'exporters/');
  const manifest = JSON.parse(readFileSync(`${PACKAGES}${directory}/package.json`, 'utf8')) as Manifest;
  const pattern =
    Object.keys(manifest.exports).find(
      (key) => key.endsWith('*') && `.${rest}`.startsWith(key.slice(0, -1)),
    ) ?? '';
  const entry = manifest.exports[`.${rest}`] ?? manifest.exports[pattern];
  if (entry === undefined) throw new Error(`${name} is not exported.`);
  const file = ('import' in entry ? entry.import : entry).default;
  return resolve(PACKAGES, directory, file.replace('*', `.${rest}`.slice(pattern.length - 1)));
}

/** Adds a file, all that it imports when it is loaded, and the packages of others among that. */
function load(file: string, loaded: Set<string>): void {
  if (loaded.has(file)) return;
  loaded.add(file);
  const imports = readFileSync(file, 'utf8').matchAll(
    /^(?:import|export)\s(?:[^;'"]*?\sfrom\s)?['"]([^'"]+)['"]/gm,
  );
  for (const [, name = ''] of imports) {
    const imported = fileOf(name, file);
    if (imported === undefined) loaded.add(name);
    else load(imported, loaded);
  }
}

it('starts a gateway without the engine and LMDB', () => {
  const loaded = new Set<string>();
  for (const start of STARTS) load(resolve(PACKAGES, start), loaded);

  // The table of settings takes its defaults from this file of constants. Whatever it imported would still be found.
  loaded.delete(resolve(PACKAGES, 'engine/dist/limits.js'));
  const heavy = [...loaded].filter((name) => /\/(engine|store)\/dist\/|^lmdb/.test(name));
  expect(heavy).toEqual([]);
  expect([...loaded].filter((name) => name.includes('/gateway/dist/')).length).toBeGreaterThan(50);
});

it('starts a server without the client, or a feature that has to be switched on', () => {
  const loaded = new Set<string>();
  for (const start of ['cli/dist/index.js', 'cli/dist/commands/server/start.js', 'server/dist/server.js'])
    load(resolve(PACKAGES, start), loaded);

  const optional = /\/(client|cluster|connectors|import|notifications|testing)\/dist\/index|^node:http2/;
  expect([...loaded].filter((name) => optional.test(name))).toEqual([]);
  expect(loaded).toContain('lmdb');
});
