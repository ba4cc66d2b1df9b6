// The test runner prints where a hung file is before it kills that file (scripts/test/print-stacks.mjs).
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { fileURLToPath } from 'node:url';
import { directoryWith } from '@grevy/test-support/mocks/temporary-files';
import { expect, test } from 'vitest';

const inRepository = (path: string) => fileURLToPath(new URL(`../../${path}`, import.meta.url));

const SETTINGS = {
  globals: true,
  maxWorkers: 2,
  testTimeout: 0,
  execArgv: ['--trace-sigint'],
  setupFiles: [inRepository('packages/test-support/setup/stacks-on-signal.ts')],
  reporters: [inRepository('scripts/test/result-reporter.mjs')],
};

test('the stacks name a loop in the main thread, and a thread that a test waits for', async () => {
  const cwd = directoryWith({
    'vitest.config.mjs': `export default ${JSON.stringify({ test: SETTINGS })};`,
    'loop.test.js': `test('loops', function loopsInTest() { for (;;); });`,
    'thread.test.js': `import { Worker } from 'node:worker_threads';
      test('waits', () => new Promise(() => new Worker('(function loopsInThread() { for (;;) Date.now(); })()', { eval: true })));`,
  });
  const env = { ...process.env, GREVY_FILE_TIMEOUT_MINUTES: '0.15', GREVY_TEST_REPORT: 'report.json' };

  const vitest = spawn(process.execPath, [inRepository('node_modules/vitest/vitest.mjs'), 'run'], {
    cwd,
    env,
  });
  const [stderr, [status]] = await Promise.all([text(vitest.stderr), once(vitest, 'exit')]);

  expect(status).toBe(1);
  expect(stderr).toMatch(/^== Native stacks of process \d+: .*vitest/m);
  expect(stderr).toContain('at loopsInTest');
  expect(stderr).toContain('at loopsInThread');
  expect(JSON.parse(readFileSync(join(cwd, 'report.json'), 'utf8'))).toMatchObject([{ hasTimedOut: true }]);
});
