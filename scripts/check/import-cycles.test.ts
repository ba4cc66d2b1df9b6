// No file of a package imports itself over others: each can be read, and used, without what is built on it.
import { readFileSync } from 'node:fs';
import { dirname, resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import { expect, it } from 'vitest';
import { filesBelow } from '@grevy/test-support/repository/repository';

const ROOT = fileURLToPath(new URL('../..', import.meta.url));

it('has no circles', () => {
  const files = filesBelow('packages', /\.tsx?$/)
    .filter((path) => path.includes('/src/'))
    .map((path) => resolve(ROOT, path));
  const known = new Set(files);
  const importsOf = (file: string): readonly string[] =>
    [...readFileSync(file, 'utf8').matchAll(/ from '(\.[^']+)\.js'/g)]
      .flatMap(([, path = '']) => ['.ts', '.tsx'].map((ending) => resolve(dirname(file), path + ending)))
      .filter((path) => known.has(path));
  const circles: string[] = [];
  const isDone = new Map<string, boolean>();
  const visit = (file: string, way: readonly string[]): void => {
    if (isDone.get(file) === false) circles.push([...way.slice(way.indexOf(file)), file].join(' → '));
    if (isDone.has(file)) return;
    isDone.set(file, false);
    for (const next of importsOf(file)) visit(next, [...way, file]);
    isDone.set(file, true);
  };

  for (const file of files) visit(file, []);

  expect(files.length).toBeGreaterThan(1000);
  expect(circles).toEqual([]);
});
