// Every file and directory that docs/ARCHITECTURE.md or the README of a package names is there.
import { existsSync, readdirSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { describe, expect, it } from 'vitest';
import { PACKAGE_READMES } from '@grevy/test-support/repository/pages';
import { brokenLinks, readText } from '@grevy/test-support/repository/repository';

const PACKAGES = fileURLToPath(new URL('../../packages/', import.meta.url));

/** `engine/src/elements/<element>.ts`, `turn.ts` and `state/table/` are paths; `Broker.serve` is none. */
const PATH = /`([\w<>-]+(?:\/[\w<>.-]*)+|[\w<>.-]+\.ts)`/g;

/** Whether there is such a path, or one at least where `<name>` stands for any. */
function exists(path: string): boolean {
  const [, before, pattern] = /^(.*?)([^/]*<[^/]*)/.exec(path) ?? [];
  if (before === undefined || pattern === undefined) return existsSync(join(PACKAGES, path));
  const names = new RegExp(`^${pattern.replace('.', '\\.').replace(/<[^>]*>/, '[\\w-]+')}$`);
  const rest = path.slice(before.length + pattern.length);
  const directory = join(PACKAGES, before);
  return (
    existsSync(directory) &&
    readdirSync(directory).some((name) => names.test(name) && exists(before + name + rest))
  );
}

/**
 * A path may begin at `packages/`, at the root, where the path before it in the same line is, or at the sources of that
 * path's package. In the README of a package, it may also begin at that package or its sources.
 */
function missingIn(line: string, ownPackage = ''): readonly string[] {
  let before = '';
  return [...line.matchAll(PATH)].flatMap(([, path = '']) => {
    const [name] = before.split('/src/');
    const found = [
      path,
      join('..', path),
      join(before.endsWith('/') ? before : dirname(before), path),
      join(name ?? '', 'src', path),
      join(ownPackage, path),
      join(ownPackage, 'src', path),
    ].find(exists);
    before = found ?? before;
    return found === undefined ? [`${path} in: ${line}`] : [];
  });
}

const rowsOf = (text: string): readonly string[] =>
  text.split('\n').filter((line) => /^(\||\d\.|- )/.test(line));

/** The README in the folder of `grevy` is a copy of the root's, which exists only while npm packs. */
const MAPS = ['', 'exporters']
  .flatMap((group) => readdirSync(join(PACKAGES, group)).map((name) => join(group, name)))
  .flatMap((name) =>
    ['README.md', 'src/README.md'].map((file) => ({ name, page: join('packages', name, file) })),
  )
  .filter(({ page }) => existsSync(join(PACKAGES, '..', page)))
  .filter(({ page }) => !PACKAGE_READMES.includes(page) && page !== 'packages/grevy/README.md');

it('finds the READMEs of the packages', () => {
  expect(MAPS.length).toBeGreaterThan(25);
});

describe.each(MAPS)('$page', ({ name, page }) => {
  it('names no path and links to no page that is not there', () => {
    expect(rowsOf(readText(page)).flatMap((row) => missingIn(row, name))).toEqual([]);
    expect(brokenLinks(page)).toEqual([]);
  });
});

it('names no path that is not there', () => {
  const map =
    readText('docs/ARCHITECTURE.md').split('## To change X, go to Y')[1] +
    readText('docs/contributing/recipes.md');

  expect([...map.matchAll(PATH)].length).toBeGreaterThan(80);
  expect(rowsOf(map).flatMap((row) => missingIn(row))).toEqual([]);
});

it('describes every package', () => {
  const table = readText('docs/ARCHITECTURE.md').split('## Packages')[1]?.split('\n## ')[0] ?? '';
  const described = [...table.matchAll(/^\| \[?`([a-z0-9-]+)(?:\/\*)?`/gm)].map(([, name]) => name);

  expect(described.toSorted()).toEqual(readdirSync(PACKAGES).toSorted());
});

it('sees a path that is not there', () => {
  expect(
    missingIn('| x | `engine/src/elements/<element>.ts`, `no-such-file.ts`, `engine/src/nothing/` |'),
  ).toHaveLength(2);
});
