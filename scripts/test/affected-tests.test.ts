import { existsSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { AREAS, LAWS } from '../../e2e/areas.mjs';
import { ROOT } from '../workspace.mjs';
import { affectedTests, nearestTests, needsBundle } from './affected-tests.mjs';
import { LONG_RUNS } from './long-runs.mjs';
import { areaOf, testFiles } from './tiers.mjs';

const areasOf = (files: string[]) => [...new Set(files.map(areaOf))].sort();
const packagesOf = (files: string[]) => [...new Set(files.map((path) => path.split('/')[1]))];

describe('the table of areas', () => {
  test('has every folder of e2e', () => {
    expect(Object.keys(AREAS).sort()).toEqual(areasOf(testFiles('e2e')));
  });

  test('names only paths that exist', () => {
    const paths = [...Object.values(AREAS).flat(), ...Object.values(LAWS), ...Object.keys(LONG_RUNS)];

    expect(paths.filter((path) => !existsSync(join(ROOT, path)))).toEqual([]);
  });

  test('lets every package select an area besides the journeys', () => {
    const { journeys: _all, ...others } = AREAS;
    const named = packagesOf(Object.values(others).flat());

    expect(readdirSync(join(ROOT, 'packages')).filter((name) => !named.includes(name))).toEqual([
      'test-support',
    ]);
  });
});

describe('a change', () => {
  test('of a source selects its package and those that depend on it', () => {
    const selected = packagesOf(affectedTests('unit', ['packages/dmn/src/index.ts']));

    expect(selected).toEqual(expect.arrayContaining(['dmn', 'engine', 'rest', 'testing']));
    expect(selected).not.toContain('xml');
  });

  test('of a source selects the tests that start the built program', () => {
    const selected = affectedTests('system', ['packages/store/src/index.ts']);

    expect(selected).toContain('packages/cli/test/zbctl.system.test.ts');
  });

  test('of a test selects that test alone', () => {
    const changed = 'packages/log/test/recovery.test.ts';

    expect(affectedTests('unit', [changed])).toEqual([changed]);
    expect(affectedTests('e2e', [changed])).toEqual([]);
  });

  test('of test data selects the tests around it', () => {
    const selected = affectedTests('unit', ['packages/engine/test/transcripts/new.txt']);

    expect(selected).toContain('packages/engine/test/transcripts.test.ts');
    expect(packagesOf(selected)).not.toContain('feel');
  });

  test('of shared test code selects the tests that reach it, also through other files', () => {
    const changes = ['packages/test-support/processes/tool-cache.ts'];

    expect(affectedTests('e2e', changes)).toContain('e2e/clients/go-client.test.ts');
    expect(affectedTests('unit', changes)).toEqual([]);
  });

  test('of a source selects the areas of the table', () => {
    const selected = affectedTests('e2e', ['packages/scaling/src/index.ts']);

    expect(areasOf(selected)).toEqual(['journeys', 'scaling', 'simulation']);
  });

  test('of the dependencies, or one that is not known, selects every unit test', () => {
    expect(affectedTests('unit', ['package-lock.json'])).toEqual(testFiles('unit'));
    expect(affectedTests('unit', undefined)).toEqual(testFiles('unit'));
  });
});

test('the nearest tests are the unit tests of the changed packages, and the changed test files', () => {
  const changes = ['packages/dmn/src/index.ts', 'e2e/durability/backup.test.ts'];

  expect(packagesOf(nearestTests('unit', changes))).toEqual(['dmn']);
  expect(nearestTests('system', changes)).toEqual([]);
  expect(nearestTests('e2e', changes)).toEqual(['e2e/durability/backup.test.ts']);
});

test('of the unit tests, only those of the installed package need the bundle', () => {
  expect(needsBundle('unit', 'packages/engine/test/transcripts.test.ts')).toBe(false);
  expect(needsBundle('unit', 'packages/grevy/test/next-step.test.ts')).toBe(true);
  expect(needsBundle('e2e', 'e2e/durability/backup.test.ts')).toBe(true);
});
