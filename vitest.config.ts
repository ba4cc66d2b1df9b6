// One project for each tier of tests (docs/contributing/tests.md).
import { readFileSync } from 'node:fs';
import { defineConfig } from 'vitest/config';
import { builtModules } from './packages/test-support/setup/built-modules.js';
import { isServerBuilt } from './scripts/build/built-sources.mjs';
import { testFiles } from './scripts/test/tiers.mjs';

/** The test commands list the files to run in a file of their own. */
const list = process.env['GREVY_TEST_FILES'];
const listed: string[] | undefined = list === undefined ? undefined : JSON.parse(readFileSync(list, 'utf8'));

const THREADS = isServerBuilt() ? ['bundled-threads'] : [];
const setup = (name: string) => [name, ...THREADS].map((file) => `packages/test-support/setup/${file}.ts`);

const EVERY_TIER = {
  setupFiles: setup('every-tier'),
  // Every tier knows the tag, because some system tests run a file of unit tests once more with another set-up.
  tags: [{ name: 'long', description: 'A slow unit test, which `npm test` leaves to CI.' }],
  // A file that hangs in a loop prints its stack before it is killed.
  execArgv: ['--trace-sigint'],
  testTimeout: 60_000,
  hookTimeout: 120_000,
  // The default of one second is too short for a busy machine.
  expect: { poll: { timeout: 20_000 } },
  // What is built runs as it is: transforming it again would take longer than most tests.
  server: { deps: { external: [/\/packages\/.*\/dist\//] } },
};

/** A timeout only ends a test that hangs. With real servers, a slow machine that runs three files takes several times as long. */
const PATIENT = { testTimeout: 240_000, hookTimeout: 240_000 };

/** Most objects of a unit test die young, so a large young generation saves processor time. */
const V8_FLAGS = ['--min-semi-space-size=64', '--max-semi-space-size=64'];

const tier = (name: string, settings = {}) => ({
  extends: false,
  plugins: [builtModules()],
  test: {
    ...EVERY_TIER,
    name,
    include: testFiles(name).filter((path) => listed?.includes(path) ?? true),
    ...settings,
  },
});

export default defineConfig({
  test: {
    // The projects do not extend this configuration, so that `--maxWorkers` applies to them.
    maxWorkers: 2,
    projects: [
      tier('check', { isolate: false }),
      tier('unit', {
        setupFiles: setup('unit-tier'),
        isolate: false,
        execArgv: [...EVERY_TIER.execArgv, ...V8_FLAGS],
      }),
      tier('system', PATIENT),
      tier('e2e', PATIENT),
    ],
  },
});
