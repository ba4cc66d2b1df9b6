// The compiled code that the build stores beside the bundle (ADR 176), on a copy of the loader with one chunk.
import { execFileSync } from 'node:child_process';
import {
  copyFileSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { afterAll, expect, it } from 'vitest';

const DIST = fileURLToPath(new URL('../dist/', import.meta.url));
const folder = mkdtempSync(join(tmpdir(), 'grevy-code-cache-'));
afterAll(() => rmSync(folder, { recursive: true }));

const PROGRAM = `
import { writeFileSync } from 'node:fs';
import { cacheFileOf, cacheOf, loadChunk, loadedChunks } from './loader.mjs';
const write = (answer) => writeFileSync('chunk.cjs', 'module.exports = function () { return { answer: ' + answer + ' }; };');
const load = () => {
  loadedChunks.clear();
  const { answer } = loadChunk('chunk.cjs');
  return { answer, isCached: loadedChunks.get('chunk.cjs').script.cachedDataRejected === false };
};
const file = cacheFileOf('chunk.cjs');
write(1);
const missing = load();
const cache = cacheOf('chunk.cjs');
const loadWith = (bytes) => (writeFileSync(file, bytes), load());
const whole = loadWith(cache);
const empty = loadWith('');
const damaged = loadWith(Buffer.from(cache).fill(255, 40, 80));
write(2);
console.log(JSON.stringify({ missing, whole, empty, damaged, stale: loadWith(cache) }));
`;

it('uses compiled code only if it is whole and made from the same source', () => {
  mkdirSync(join(folder, 'code-cache'));
  copyFileSync(join(DIST, 'chunk-loader.js'), join(folder, 'loader.mjs'));
  writeFileSync(join(folder, 'main.mjs'), PROGRAM);

  const output = execFileSync(process.execPath, ['main.mjs'], { cwd: folder, encoding: 'utf8', env: {} });

  expect(JSON.parse(output)).toEqual({
    missing: { answer: 1, isCached: false },
    whole: { answer: 1, isCached: true },
    empty: { answer: 1, isCached: false },
    damaged: { answer: 1, isCached: false },
    stale: { answer: 2, isCached: false },
  });
});

it('has compiled code for the chunks with the server and the engine', () => {
  const cached = readdirSync(join(DIST, 'code-cache')).map((file) =>
    readFileSync(join(DIST, file.replace(/\.bin$/, '')), 'utf8'),
  );

  for (const source of ['server/dist/server.js', 'engine/dist/failure.js']) {
    expect(
      cached.some((chunk) => chunk.includes(source)),
      source,
    ).toBe(true);
  }
});
