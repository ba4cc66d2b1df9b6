// The tiers of tests (CONTRIBUTING.md). The place and the name of a file say to which one it belongs.
import { defineConfig } from 'vitest/config';
import { builtModules } from './packages/test-support/setup/built-modules.js';

const PACKAGE_TESTS = 'packages/**/test/**/*';
const setup = (...names: string[]) => names.map((name) => `packages/test-support/setup/${name}.ts`);

const EVERY_TIER = {
  // The tests of the template and the examples run in the projects that are made of them.
  exclude: ['**/node_modules/**', '**/dist/**', 'packages/grevy/{template,examples}/**'],
  setupFiles: setup('property-seed', 'no-aws-account'),
  testTimeout: 60_000,
  hookTimeout: 120_000,
  // The default of one second is too short for a busy machine.
  expect: { poll: { timeout: 20_000 } },
  // What is built runs as it is: transforming it again would take longer than most tests.
  server: { deps: { external: [/\/packages\/.*\/dist\//] } },
};

const tier = (name: string, include: string, settings = {}) => ({
  plugins: [builtModules()],
  test: { ...EVERY_TIER, name, include: [include], ...settings },
});

export default defineConfig({
  test: {
    // The projects do not extend this configuration, so that `--maxWorkers` applies to them.
    maxWorkers: 2,
    projects: [
      tier('check', 'scripts/**/*.test.ts', { isolate: false }),
      tier('unit', `${PACKAGE_TESTS}.test.ts`, {
        exclude: [...EVERY_TIER.exclude, `${PACKAGE_TESTS}.system.test.ts`],
        setupFiles: [...EVERY_TIER.setupFiles, ...setup('fresh-state', 'no-child-processes')],
        isolate: false,
      }),
      tier('system', `${PACKAGE_TESTS}.system.test.ts`),
      tier('e2e', 'e2e/**/*.test.ts'),
    ],
  },
});
