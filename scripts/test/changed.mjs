// `npm run test:changed`: the tests that the change against main can affect, cheap tiers first. `--list` only names them.
import { parseArgs } from 'node:util';
import { changedFiles } from '../changes.mjs';
import { affectedTests } from './affected-tests.mjs';
import { TestRun } from './test-run.mjs';

const { values } = parseArgs({ options: { list: { type: 'boolean' } } });
const changes = changedFiles();
const tiers = ['unit', 'system', 'e2e'].map((tier) => [tier, affectedTests(tier, changes)]);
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
  if (await run.build()) {
    for (const [tier, affected] of tiers) await run.tier(tier, affected);
  }
  await run.finish();
}
