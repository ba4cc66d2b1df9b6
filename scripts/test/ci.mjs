// What `.ci/run` runs after `npm test`: the system tier and the core of the end-to-end tests, and then, for the seconds that the
// argument leaves, the areas that the change selects and a rotating share of the rest.
import { CORE } from '../../e2e/areas.mjs';
import { headCommit, pushedFiles } from '../changes.mjs';
import { ciOrder } from './ci-order.mjs';
import { TestRun } from './test-run.mjs';
import { testFiles } from './tiers.mjs';

/** Few files would come to their end in less. */
const MIN_FILE_TIME_MS = 20_000;

const endMs = performance.now() + 1000 * Number(process.argv[2]);
if (Number.isNaN(endMs)) throw new Error('Usage: node scripts/test/ci.mjs SECONDS');
const { selected, others } = ciOrder(pushedFiles(), headCommit());
const run = new TestRun();
const ended = new Set();

async function testInTime(path, options) {
  const timeoutMs = CORE.includes(path) ? undefined : endMs - performance.now();
  if (timeoutMs < MIN_FILE_TIME_MS) return;
  const hasPassed = await run.job({ tier: 'e2e', files: [path] }, { ...options, timeoutMs });
  if (hasPassed !== undefined) ended.add(path);
}

await run.tier('system', testFiles('system'));
await run.step('the e2e tier', () => run.sideBySide([...CORE, ...selected, ...others], testInTime));

const share = (files) => `${files.filter((path) => ended.has(path)).length} of ${files.length}`;
run.note(
  `End-to-end files: ${share(CORE)} of the core, ${share(selected)} selected, ${share(others)} others.`,
);
const leftOut = selected.filter((path) => !ended.has(path));
if (leftOut.length > 0) run.note(`Selected, but out of time: npm test -- ${leftOut.sort().join(' ')}`);
await run.finish();
