// Builds, and runs the tiers of tests that `--tiers` names, one after the other (CONTRIBUTING.md). The linter and the
// formatter belong to the unit tier. Other arguments are passed on to Vitest, and with them the linter is left out.
// The last line says how many tests passed and failed.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdirSync, readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { readReport, slowestFiles, tallyLine, unexpectedSkips } from './test-report.mjs';

const root = fileURLToPath(new URL('../../', import.meta.url));
const [tiersFlag = '', ...selected] = process.argv.slice(2);
const tiers = tiersFlag.replace('--tiers=', '').split(',');
const isCi = !['', 'false', '0'].includes(process.env.CI ?? '');

/** Tests with real servers wait for timeouts and elections, which leaves room for a third file on two cores. */
const WORKERS = { unit: 2, system: 3, extended: 3 };
/** More failed files than this have a common cause, and are not repeated. */
const MAX_REPEATED_FILES = 5;
const hasOwnWorkers = selected.some((argument) => argument.startsWith('--maxWorkers'));

/** Whatever fails besides a test counts as one failed test, so that the last line never looks better than the run was. */
const problems = [];
const files = [];
const times = [];

async function succeeds(command, args, shell = false) {
  const [status] = await once(spawn(command, args, { cwd: root, stdio: 'inherit', shell }), 'close');
  return status === 0;
}

async function timed(title, work) {
  console.log(`\n== ${title}`);
  const startMs = performance.now();
  const result = await work();
  times.push(`Time of ${title}: ${Math.round((performance.now() - startMs) / 1000)} s`);
  return result;
}

async function lint() {
  if (!(await succeeds('npm run --silent lint', [], true)))
    problems.push('The linter or the formatter has complaints (npm run lint).');
}

async function runVitest(tier, reportName, args) {
  const report = join(root, '.cache', `test-report-${reportName}.json`);
  mkdirSync(join(root, '.cache'), { recursive: true });
  rmSync(report, { force: true });
  const hasPassed = await succeeds(process.execPath, [
    'node_modules/vitest/vitest.mjs',
    'run',
    ...['--project', tier, '--passWithNoTests'],
    ...['--reporter=default', '--reporter=json', `--outputFile.json=${report}`],
    ...args,
  ]);
  return { hasPassed, results: readReport(report, root) };
}

/** Tells a fault from a test that depends on other files or on a quiet machine. The run stays red in both cases. */
async function repeatAlone({ tier, path }) {
  console.log(`\n== ${path} once more, alone`);
  const { hasPassed, results } = await runVitest(tier, 'repeated', [path]);
  return `Repeated: ${path} ${hasPassed && results.length > 0 ? 'passed' : 'failed'} alone.`;
}

async function test(tier) {
  const workers = hasOwnWorkers ? [] : [`--maxWorkers=${WORKERS[tier]}`];
  const { hasPassed, results } = await runVitest(tier, tier, [...workers, ...selected]);
  files.push(...results.map((file) => ({ ...file, tier })));
  const hasFailedTest = ({ tests }) => tests.some(({ status }) => status === 'failed');
  const broken = results.filter((file) => file.hasFailed && !hasFailedTest(file));
  problems.push(...broken.map(({ path }) => `${path} failed outside of its tests.`));
  if (!hasPassed && !results.some(({ hasFailed }) => hasFailed))
    problems.push(`Vitest failed in the ${tier} tier.`);
}

if (await timed('the build', () => succeeds(process.execPath, ['scripts/build/build.mjs']))) {
  for (const tier of tiers) {
    // The linter takes the processor time that waiting tests leave.
    const hasLint = tier === 'unit' && selected.length === 0;
    await timed(`the ${tier} tier`, () => Promise.all([test(tier), hasLint && lint()]));
  }
  if (files.length === 0) problems.push('No test was run.');
} else {
  problems.push('The build failed.');
}

if (isCi && selected.length === 0) {
  const allowed = JSON.parse(readFileSync(join(root, 'scripts/test', 'allowed-skips.json'), 'utf8'));
  problems.push(...unexpectedSkips(files, allowed).map((name) => `CI allows no skip of ${name}`));
}

const failedFiles = files.filter(({ hasFailed }) => hasFailed);
const repetitions = [];
if (files.length > 1 && failedFiles.length <= MAX_REPEATED_FILES) {
  for (const file of failedFiles) repetitions.push(await repeatAlone(file));
}

console.log('\n== summary');
console.log(['Slowest files:', ...slowestFiles(files), '', ...times].join('\n'));
for (const { path, tests } of files) {
  for (const { status, name } of tests) if (status === 'failed') console.log(`Failed: ${path} > ${name}`);
}
for (const problem of problems) console.log(`Failed: ${problem}`);
for (const repetition of repetitions) console.log(repetition);
const { line, failed } = tallyLine(files, problems.length);
console.log(`\n${line}`);
process.exitCode = failed === 0 ? 0 : 1;
