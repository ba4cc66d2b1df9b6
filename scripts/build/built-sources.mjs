// What the last whole build was made of, so that a start or a test run need not look for changes as thoroughly as a compiler does.
import { createHash } from 'node:crypto';
import { existsSync, mkdirSync, readdirSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { LICENCE_FILES } from './copy-licence.mjs';

const root = fileURLToPath(new URL('../../', import.meta.url));
const SOURCES = ['packages', 'scripts/build', 'package-lock.json', 'tsconfig.base.json', 'tsconfig.json'];
/** Folders that no build reads, or that it writes. */
const OTHER_FOLDERS = /^packages\/(test-support|(exporters\/)?[^/]+\/(api|dist|node_modules|test|types))$/;
const noteOfBuild = join(root, '.cache/built-sources');

/** Names, sizes and times of all sources: changes with each of them. */
export function currentSources() {
  const hash = createHash('sha256');
  const add = (path) => {
    const { mtimeMs, size } = statSync(join(root, path));
    hash.update(`${path} ${size} ${mtimeMs}\n`);
  };
  const addFolder = (folder) => {
    for (const entry of readdirSync(join(root, folder), { withFileTypes: true })) {
      const path = `${folder}/${entry.name}`;
      if (!entry.isDirectory()) {
        if (!entry.name.endsWith('.tsbuildinfo') && !LICENCE_FILES.includes(entry.name)) add(path);
      } else if (!OTHER_FOLDERS.test(path)) {
        addFolder(path);
      }
    }
  };
  for (const source of SOURCES) {
    if (source.includes('.')) add(source);
    else addFolder(source);
  }
  return hash.digest('hex');
}

/** @param sources as they were when the build began: what has changed since then is not in it */
export function noteBuilt(sources) {
  mkdirSync(join(root, '.cache'), { recursive: true });
  writeFileSync(noteOfBuild, sources);
}

/** Whether the server and its packages are there, built from the sources as they are. */
export function isServerBuilt() {
  const { references } = JSON.parse(readFileSync(join(root, 'tsconfig.json'), 'utf8'));
  return (
    references.every(({ path }) => existsSync(join(root, path, 'dist'))) &&
    existsSync(join(root, 'packages/grevy/dist/main.js')) &&
    existsSync(noteOfBuild) &&
    readFileSync(noteOfBuild, 'utf8') === currentSources()
  );
}
