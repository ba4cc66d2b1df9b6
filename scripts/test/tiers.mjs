// The tiers of tests (docs/contributing/tests.md). The place and the name of a file say to which one it belongs.
import { readdirSync, readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { ROOT } from '../workspace.mjs';

/** The tests of the template and the examples run in the projects that are made of them. */
const WITHOUT_TESTS = /\/(node_modules|dist|src)$|^packages\/grevy\/(template|examples)$/;

/** Every file below the folder, but for sources and what is built or installed. */
function filesBelow(folder) {
  return readdirSync(join(ROOT, folder), { withFileTypes: true }).flatMap((entry) => {
    const path = `${folder}/${entry.name}`;
    if (!entry.isDirectory()) return [path];
    return WITHOUT_TESTS.test(path) ? [] : filesBelow(path);
  });
}

export function tierOf(path) {
  if (path.startsWith('scripts/')) return 'check';
  if (path.startsWith('e2e/')) return 'e2e';
  return path.endsWith('.system.test.ts') ? 'system' : 'unit';
}

const TEST_FILES = ['scripts', 'packages', 'e2e']
  .flatMap(filesBelow)
  .filter((path) => path.endsWith('.test.ts'))
  .sort();

/** @param tier `check`, `unit`, `system` or `e2e` */
export const testFiles = (tier) => TEST_FILES.filter((path) => tierOf(path) === tier);

const textOf = (path) => readFileSync(join(ROOT, path), 'utf8');

/** Whether a unit test file has tests that `npm test` leaves to CI, itself or in a test file that it runs once more. */
export function hasLongTests(path) {
  const text = textOf(path);
  if (/tags: 'long'|@module-tag long|\/quick-and-long'/.test(text)) return true;
  const repeated = /^await import\('(.+\.test)\.js'\)/m.exec(text)?.[1];
  return repeated !== undefined && hasLongTests(join(dirname(path), `${repeated}.ts`));
}

/** `npm test` does not even import a file whose tests are all long. */
export const hasQuickTests = (path) => !textOf(path).includes('@module-tag long');

/** The area of a path such as `e2e/failover/chaos.test.ts`; undefined outside of `e2e`. */
export const areaOf = (path) => /^e2e\/([^/]+)\//.exec(path)?.[1];

export const filesOfArea = (area) => testFiles('e2e').filter((path) => areaOf(path) === area);
