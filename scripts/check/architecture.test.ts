// Every file and directory that the map of docs/ARCHITECTURE.md names is there.
import { existsSync, readdirSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { expect, it } from 'vitest';
import { readText } from '@grevy/test-support/repository/repository';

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

/** A path may begin where the one before it in the same line is, at the sources of its package, or at the root. */
function missingIn(line: string): readonly string[] {
  let before = '';
  return [...line.matchAll(PATH)].flatMap(([, path = '']) => {
    const [name] = before.split('/src/');
    const found = [
      path,
      join('..', path),
      join(before.endsWith('/') ? before : dirname(before), path),
      join(name ?? '', 'src', path),
    ].find(exists);
    before = found ?? before;
    return found === undefined ? [`${path} in: ${line}`] : [];
  });
}

it('names no path that is not there', () => {
  const map = readText('docs/ARCHITECTURE.md').split('## To change X, go to Y')[1] ?? '';
  const lines = map.split('\n').filter((line) => /^(\||\d\.|- )/.test(line));

  expect([...map.matchAll(PATH)].length).toBeGreaterThan(80);
  expect(lines.flatMap(missingIn)).toEqual([]);
});

it('describes every package', () => {
  const table = readText('docs/ARCHITECTURE.md').split('## Packages')[1]?.split('\n## ')[0] ?? '';
  const described = [...table.matchAll(/^\| `([a-z0-9-]+)(?:\/\*)?` \|/gm)].map(([, name]) => name);

  expect(described.toSorted()).toEqual(readdirSync(PACKAGES).toSorted());
});

it('sees a path that is not there', () => {
  expect(
    missingIn('| x | `engine/src/elements/<element>.ts`, `no-such-file.ts`, `engine/src/nothing/` |'),
  ).toHaveLength(2);
});
