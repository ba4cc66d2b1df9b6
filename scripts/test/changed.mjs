// `npm run test:changed`: the changed test files, and the unit tests of the packages that differ from main.
// `--all` selects every test that the change can affect, in all tiers. `--list` only names the files.
import { parseArgs } from 'node:util';
import { changedFiles } from '../changes.mjs';
import { affectedTests, nearestTests } from './affected-tests.mjs';
import { TestRun } from './test-run.mjs';

const { values } = parseArgs({ options: { all: { type: 'boolean' }, list: { type: 'boolean' } } });
const changes = changedFiles();
const select = values.all ? affectedTests : nearestTests;
const tiers = ['unit', 'system', 'e2e'].map((tier) => [tier, select(tier, changes)]);
const files = tiers.flatMap(([, affected]) => affected);

if (values.list) {
  for (const file of files) console.log(file);
} else {
  const run = new TestRun();
  run.note(
    changes === undefined
      ? 'Git does not know the branch main here, so all tests are selected.'
      : `Changed files: ${changes.length}. Selected test files: ${files.length}.`,
  );
  await run.buildAndTest(tiers);
  await run.finish();
}
