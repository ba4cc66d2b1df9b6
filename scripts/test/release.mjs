// `npm run test:release`: every test, with the counts of `long-runs.mjs` and a new seed, and the explorer. Arguments name the
// areas to run, among them `unit`, `system` and `explorer`. `--resume` goes on with the last run, and leaves out what has passed.
import { randomInt } from 'node:crypto';
import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { parseArgs } from 'node:util';
import { AREAS } from '../../e2e/areas.mjs';
import { headCommit } from '../changes.mjs';
import { ROOT } from '../workspace.mjs';
import { LONG_RUNS } from './long-runs.mjs';
import { TestRun } from './test-run.mjs';
import { filesOfArea, testFiles } from './tiers.mjs';

const PROGRESS_FILE = join(ROOT, '.cache/release-progress.json');
const EXPLORER = ['packages/simulator/dist/explorer/command/main.js', '--minutes', '60'];
/** The chaos test alone takes more than an hour. */
const FILE_TIMEOUT_MINUTES = 180;
const ALL_AREAS = ['unit', 'system', ...Object.keys(AREAS), 'explorer'];

function refuse(message) {
  console.error(message);
  process.exit(1);
}

const { values, positionals } = parseArgs({
  options: { resume: { type: 'boolean' } },
  allowPositionals: true,
});
const areas = positionals.length > 0 ? positionals : ALL_AREAS;
const unknown = areas.find((area) => !ALL_AREAS.includes(area));
if (unknown !== undefined) refuse(`There is no area "${unknown}". The areas are ${ALL_AREAS.join(', ')}.`);
if (values.resume && !existsSync(PROGRESS_FILE)) refuse('There is no run to resume.');

/** `passed` has the commit at which each test file has passed. */
const progress = values.resume
  ? JSON.parse(readFileSync(PROGRESS_FILE, 'utf8'))
  : { seed: process.env.GREVY_SEED ?? randomInt(1, 1_000_000), passed: {} };
const commit = headCommit() ?? 'unknown';
const isOpen = (name) => !(name in progress.passed);
const run = new TestRun();

function notePassed(names) {
  for (const name of names) progress.passed[name] = commit;
  mkdirSync(dirname(PROGRESS_FILE), { recursive: true });
  writeFileSync(PROGRESS_FILE, JSON.stringify(progress));
}

async function test(tier, files, options) {
  const env = {
    GREVY_SEED: progress.seed,
    GREVY_FILE_TIMEOUT_MINUTES: FILE_TIMEOUT_MINUTES,
    ...LONG_RUNS[files[0]],
  };
  if (files.length > 0 && (await run.job({ tier, files, env }, options))) notePassed(files);
}

/** All areas of a tier share one queue, and the long runs start first, so that no worker idles at the end. */
async function testTier(tier, paths) {
  const files = paths.filter(isOpen);
  if (files.length === 0) return;
  const long = Object.keys(LONG_RUNS).filter((path) => files.includes(path));
  const short = files.filter((path) => !long.includes(path));
  await run.step(`the ${tier} tier`, async () => {
    if (tier !== 'e2e') await test(tier, short);
    const single = tier === 'e2e' ? [...long, ...short] : long;
    await run.sideBySide(single, (path, options) => test(tier, [path], options));
  });
}

async function explore() {
  if (await run.script('The explorer has found a fault.', EXPLORER)) notePassed(['explorer']);
}

const earlier = Object.values(progress.passed);
if (values.resume) {
  const others = earlier.filter((passedAt) => passedAt !== commit).length;
  run.note(`Passed before and left out: ${earlier.length} files, ${others} of them at another commit.`);
}
run.note(`The seed is GREVY_SEED=${progress.seed}.`);
notePassed([]);
if (await run.build()) {
  for (const tier of ['unit', 'system']) if (areas.includes(tier)) await testTier(tier, testFiles(tier));
  await testTier('e2e', areas.flatMap(filesOfArea));
  if (areas.includes('explorer') && isOpen('explorer')) await run.step('the explorer', explore);
}
await run.finish();
