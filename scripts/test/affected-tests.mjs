// Which tests a change can affect. A package's tests are selected by what they import, and end-to-end areas by their table.
import { existsSync, readFileSync, statSync } from 'node:fs';
import { join, posix } from 'node:path';
import { AREAS } from '../../e2e/areas.mjs';
import { packageOfImport, packageOfPath, ROOT, TEST_SUPPORT, withDependencies } from '../workspace.mjs';
import { areaOf, testFiles } from './tiers.mjs';

/** These decide how every test is built and run. */
const COMMON = [
  'package-lock.json',
  'tsconfig.base.json',
  'vitest.config.ts',
  'scripts/build',
  `${TEST_SUPPORT}/setup`,
];
/** A string that names a path or a package, in an import or anywhere else, as in `new URL('../../grevy/dist/main.js')`. */
const REFERENCE = /['`](\.\.?\/[^'`$]*|@grevy\/[^'`$]+)/g;
const CODE = /\.(ts|tsx|mjs)$/;

const isBelow = (path, folder) => folder === '.' || `${path}/`.startsWith(`${folder}/`);
const isFile = (path) => existsSync(join(ROOT, path)) && statSync(join(ROOT, path)).isFile();
/** The folder of test code that contains the path; undefined for source. */
const testFolderOf = (path) =>
  /^(e2e\/[^/]+|packages\/test-support\/[^/]+|packages\/.+?\/test)\//.exec(`${path}/`)?.[1];

function resolved(file, reference) {
  if (reference.startsWith('@grevy/test-support/')) return reference.replace('@grevy', 'packages');
  if (reference.startsWith('@grevy/')) return packageOfImport(reference);
  return posix.join(posix.dirname(file), reference).replace(/\/$/, '');
}

const references = new Map();

/** The paths that a file of test code names. An import is completed to the file that it means. */
function referencesOf(file) {
  if (!references.has(file)) {
    const paths = [...readFileSync(join(ROOT, file), 'utf8').matchAll(REFERENCE)]
      .flatMap(([, reference]) => resolved(file, reference) ?? [])
      .map((path) => [`${path.replace(/\.js$/, '')}.ts`, `${path}.mjs`].find(isFile) ?? path);
    references.set(file, paths);
  }
  return references.get(file);
}

/** The test, and all paths that it names itself or through other test code. */
function reachedFrom(test) {
  const reached = new Set([test]);
  for (const path of reached) {
    if (testFolderOf(path) === undefined || !CODE.test(path) || !isFile(path)) continue;
    for (const reference of referencesOf(path)) reached.add(reference);
  }
  return [...reached];
}

/** Tests find their data by listing folders, so data belongs to every test that reaches the folder of test code around it. */
function usesTestFile(reached, changed) {
  const folder = testFolderOf(changed);
  return CODE.test(changed) ? reached.includes(changed) : reached.some((path) => isBelow(path, folder));
}

function usesSource(reached, changed) {
  const changedPackage = packageOfPath(changed);
  return reached.some((path) => {
    if (testFolderOf(path) !== undefined) return false;
    const used = packageOfPath(path);
    return used === undefined ? isBelow(changed, path) : withDependencies(used).has(changedPackage);
  });
}

const areasSelectedBy = (changed) =>
  Object.keys(AREAS).filter((area) => AREAS[area].some((path) => isBelow(changed, path)));

/**
 * @param tier `unit`, `system` or `e2e`
 * @param changes paths of the repository; undefined, for a change that is not known, affects all tests
 */
export function affectedTests(tier, changes) {
  if (changes === undefined) return testFiles(tier);
  if (tier !== 'e2e' && changes.some((changed) => COMMON.some((path) => isBelow(changed, path))))
    return testFiles(tier);
  const areas = changes.filter((changed) => testFolderOf(changed) === undefined).flatMap(areasSelectedBy);
  return testFiles(tier).filter((test) => {
    if (areas.includes(areaOf(test))) return true;
    const reached = reachedFrom(test);
    return changes.some((changed) =>
      testFolderOf(changed) === undefined
        ? tier !== 'e2e' && usesSource(reached, changed)
        : usesTestFile(reached, changed),
    );
  });
}

/** Of the affected tests, those that have changed themselves, and the unit tests of the changed packages. */
export function nearestTests(tier, changes) {
  const affected = affectedTests(tier, changes);
  if (changes === undefined) return affected;
  const packages = new Set(changes.map(packageOfPath));
  return affected.filter(
    (test) => changes.includes(test) || (tier === 'unit' && packages.has(packageOfPath(test))),
  );
}

/** A unit test runs the packages' modules. The few that serve a page take it from the last bundle, so one has to exist. */
export function needsBundle(tier, test) {
  return (
    tier !== 'unit' || packageOfPath(test) === 'packages/grevy' || !isFile('packages/grevy/dist/main.js')
  );
}
