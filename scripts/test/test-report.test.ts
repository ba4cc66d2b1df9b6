import { spawnSync } from 'node:child_process';
import { mkdtempSync, readFileSync, realpathSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { ROOT } from '../workspace.mjs';
import {
  problemsOf,
  representativeFiles,
  selectedBy,
  testsNearTimeout,
  untaggedLongTests,
  verdict,
} from './test-report.mjs';

const JOB = { tier: 'e2e', files: ['a.test.js'] };

/** Runs the source as a test file in a real Vitest. */
function outcomeOf(source: string, env = {}) {
  const cwd = realpathSync(mkdtempSync(join(tmpdir(), 'grevy-verdict-')));
  onTestFinished(() => rmSync(cwd, { recursive: true }));
  writeFileSync(join(cwd, 'a.test.js'), source);
  const reporter = join(ROOT, 'scripts/test/result-reporter.mjs');
  const { status } = spawnSync(
    process.execPath,
    [
      join(ROOT, 'node_modules/vitest/vitest.mjs'),
      'run',
      '--globals',
      '--pool=threads',
      `--reporter=${reporter}`,
    ],
    { cwd, env: { ...process.env, ...env, GREVY_TEST_REPORT: 'report.json' } },
  );
  const results = JSON.parse(readFileSync(join(cwd, 'report.json'), 'utf8'));
  return { hasPassed: status === 0, results };
}

function verdictOn(source: string, env = {}) {
  const outcome = outcomeOf(source, env);
  return verdict(outcome.results, problemsOf(JOB, outcome));
}

test('the summary has the differences that the message of an assertion leaves out', () => {
  const { lines } = verdictOn(`test('differs', () => expect(['a'.repeat(60), 'the last row']).toEqual([]));`);

  expect(lines).toContainEqual(expect.stringMatching(/^Failed: a.test.js > differs: .*\+ "the last row"/));
});

test('the summary has the cause of an error whose own message is too long for it', () => {
  const { lines } = verdictOn(
    `test('fails', () => { throw new Error('a'.repeat(2_000), { cause: new Error('the cause') }); });`,
  );

  expect(lines).toContainEqual(expect.stringMatching(/^Failed: a.test.js > fails: the cause .* aaa/));
});

test('a file that hangs is red', () => {
  const { isGreen, lines } = verdictOn(`test('hangs', () => { for (;;); });`, {
    GREVY_FILE_TIMEOUT_MINUTES: 0.02,
  });

  expect(isGreen).toBe(false);
  // On a busy machine, the time may be up before the test has begun.
  expect(lines).toContainEqual(
    expect.stringMatching(/^Failed: a.test.js timed out (in or after 'hangs'|while it was imported)\.$/),
  );
});

test.each([
  ['while it was imported', []],
  ["in or after 'b'", [{ name: 'a' }, { name: 'b', isPending: true }, { name: 'c', isPending: true }]],
  ['after its last test', [{ name: 'a' }]],
])('a timeout says where the file was: %s', (place, tests) => {
  const results = [{ path: 'a.test.js', hasFailed: true, hasTimedOut: true, tests }];

  expect(problemsOf(JOB, { hasPassed: false, results })).toEqual([`a.test.js timed out ${place}.`]);
});

test('failed and skipped tests are named and counted', () => {
  const source = `test('a', () => {}); test('b', () => { throw new Error('no\\nleader'); }); describe.skip('c', () => test('d', () => {}));`;

  expect(verdictOn(source)).toEqual({
    isGreen: false,
    lines: [
      'Skipped: 1 of 3 tests of a.test.js',
      'Failed: a.test.js > b: no leader',
      '',
      '1 passed, 1 failed, 1 skipped',
    ],
  });
});

test.each([
  [true, 'Vitest did not run all files of a.test.js.'],
  [false, 'Vitest failed in a.test.js.'],
])('a job without results is red, whether Vitest reports success (%s) or not', (hasPassed, problem) => {
  expect(problemsOf(JOB, { hasPassed, results: [] })).toEqual([problem]);
});

test('skipped tests come with the source of missing public files', () => {
  const files = [{ path: 'a.test.js', tests: [{ name: 'a', status: 'skipped' }] }];

  expect(verdict(files, [], [{ repository: 'dmn-tck/tck' }]).lines).toContain(
    'Some tests need the public test files of github.com/dmn-tck/tck; `npm run test:data` fetches them.',
  );
});

test('a job counts the tests that it has selected, and a skip among them stays a skip', () => {
  const tests = [
    { name: 'quick', status: 'passed', isLong: false },
    { name: 'load', status: 'skipped', isLong: true },
  ];
  const total = (isLong) => verdict(selectedBy({ isLong }, [{ path: 'a.test.js', tests }]), []).lines.at(-1);

  expect(total(false)).toBe('1 passed, 0 failed');
  expect(total(true)).toBe('0 passed, 0 failed, 1 skipped');
  expect(total(undefined)).toBe('1 passed, 0 failed, 1 skipped');
});

test('an untagged test with over half a second of CPU time is named, and the run stays green', () => {
  const tests = [
    { name: 'slow', status: 'passed', isLong: false, cpuMs: 612.4 },
    { name: 'tagged', status: 'passed', isLong: true, cpuMs: 900 },
    { name: 'delayed by a busy machine', status: 'passed', isLong: false, cpuMs: 80 },
  ];
  const files = [{ path: 'a.test.js', seconds: 60, tests }];

  expect(untaggedLongTests(files)).toEqual(['Needs the tag long: a.test.js > slow (612 ms of CPU time)']);
  expect(verdict(files, []).isGreen).toBe(true);
});

test('a test that has used over a third of its timeout is named', () => {
  const { results } = outcomeOf(`test('limited', { timeout: 90_000 }, () => {});`);
  const [file] = results;
  const after = (durationMs) => testsNearTimeout([{ ...file, tests: [{ ...file.tests[0], durationMs }] }]);

  expect(file.tests[0].durationMs).toBeTypeOf('number');
  expect(after(30_000)).toEqual([]);
  expect(after(31_000)).toEqual(['Near its timeout: a.test.js > limited (31 of 90 s)']);
});

test('the time of a file counts only if the file has run as it does in CI', () => {
  const tests = [{ name: 'a', status: 'skipped' }];
  const files = [
    { path: 'passed', tier: 'system', tests: [] },
    { path: 'allowed skip', tier: 'e2e', tests },
    { path: 'missing tool', tier: 'e2e', tests },
    { path: 'failed', tier: 'e2e', tests: [], hasFailed: true },
    { path: 'long run', tier: 'e2e', tests: [], env: { GREVY_KILLS: 50 } },
    { path: 'unit', tier: 'unit', tests: [] },
  ];

  const counted = representativeFiles(files, [{ file: 'allowed skip', test: 'a' }]);

  expect(counted.map(({ path }) => path)).toEqual(['passed', 'allowed skip']);
});

test('a long test that CI would not find by the text of its file is red', () => {
  const path = 'scripts/test/shards.test.ts';
  const results = [{ path, tests: [{ name: 'imported', status: 'skipped', isLong: true }] }];

  expect(problemsOf(JOB, { hasPassed: true, results })).toEqual([
    expect.stringContaining(`CI would not find the long tests of ${path}.`),
  ]);
});
