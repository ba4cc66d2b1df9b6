// The three tiers of tests (CONTRIBUTING.md). The name of a file says to which one it belongs.
import { defineConfig } from 'vitest/config';
import { builtModules } from './test-setup/built-modules.js';
import { LongestFirst } from './test-setup/longest-first.js';

const TESTS = 'packages/**/test/**/*';

const EVERY_TIER = {
  // The tests of the template and the examples run in the projects that are made of them.
  exclude: ['**/node_modules/**', '**/dist/**', 'packages/grevy/{template,examples}/**'],
  setupFiles: ['test-setup/property-seed.ts', 'test-setup/no-aws-account.ts'],
  testTimeout: 60_000,
  hookTimeout: 120_000,
  // The default of one second is too short for a busy machine.
  expect: { poll: { timeout: 20_000 } },
  // What is built runs as it is: transforming it again would take longer than most tests.
  server: { deps: { external: [/\/packages\/.*\/dist\//] } },
};

export default defineConfig({
  test: {
    // The projects do not extend this configuration, so that `--maxWorkers` applies to them.
    maxWorkers: 2,
    sequence: { sequencer: LongestFirst },
    projects: [
      {
        plugins: [builtModules()],
        test: {
          ...EVERY_TIER,
          name: 'unit',
          include: [`${TESTS}.test.ts`],
          exclude: [...EVERY_TIER.exclude, `${TESTS}.{system,extended}.test.ts`],
          setupFiles: [
            ...EVERY_TIER.setupFiles,
            'test-setup/fresh-state.ts',
            'test-setup/no-child-processes.ts',
          ],
          isolate: false,
        },
      },
      {
        plugins: [builtModules()],
        test: { ...EVERY_TIER, name: 'system', include: [`${TESTS}.system.test.ts`] },
      },
      {
        plugins: [builtModules()],
        test: { ...EVERY_TIER, name: 'extended', include: [`${TESTS}.extended.test.ts`] },
      },
    ],
  },
});
