// The three tiers of tests (CONTRIBUTING.md). The name of a file says to which one it belongs.
import { defineConfig } from 'vitest/config';

const TESTS = 'packages/**/test/**/*';
const NO_TESTS = ['**/node_modules/**', '**/dist/**', 'packages/grevy/{template,examples}/**'];

export default defineConfig({
  test: {
    setupFiles: ['test-setup/property-seed.ts'],
    testTimeout: 30_000,
    hookTimeout: 60_000,
    // The default of one second is too short for a busy machine.
    expect: { poll: { timeout: 20_000 } },
    // What is built runs as it is: transforming it again would take longer than most tests.
    server: { deps: { external: [/\/packages\/.*\/dist\//] } },
    pool: 'forks',
    maxWorkers: 2,
    projects: [
      {
        extends: true,
        test: {
          name: 'unit',
          include: [`${TESTS}.test.ts`],
          exclude: [...NO_TESTS, `${TESTS}.{system,extended}.test.ts`],
          setupFiles: ['test-setup/fresh-state.ts', 'test-setup/no-child-processes.ts'],
          isolate: false,
        },
      },
      { extends: true, test: { name: 'system', include: [`${TESTS}.system.test.ts`], exclude: NO_TESTS } },
      {
        extends: true,
        test: { name: 'extended', include: [`${TESTS}.extended.test.ts`], exclude: NO_TESTS },
      },
    ],
  },
});
