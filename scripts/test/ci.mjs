// The part of `.ci/run` after `npm test`: the long unit tests, and a selection of the system and end-to-end tests.
// `--list` only names that selection.
import { parseArgs } from 'node:util';
import { LAWS } from '../../e2e/areas.mjs';
import { headCommit, recentlyChangedFiles } from '../changes.mjs';
import { affectedTests } from './affected-tests.mjs';
import { selectForCi } from './ci-selection.mjs';
import { filesOfShard } from './shards.mjs';
import { TestRun } from './test-run.mjs';
import { recordedTimes, secondsIn } from './test-times.mjs';
import { areaOf, hasLongTests, testFiles, tierOf } from './tiers.mjs';

/** `npm test` has run the journeys. */
const ofSlowTiers = (filesOf) =>
  ['system', 'e2e'].flatMap((tier) => filesOf(tier)).filter((path) => areaOf(path) !== 'journeys');

function selection(shard, times) {
  if (shard) {
    const ofShard = ofSlowTiers((tier) => filesOfShard(tier, shard));
    return { selected: { laws: Object.values(LAWS), [`of shard ${shard}`]: ofShard }, leftOut: {} };
  }
  const changes = recentlyChangedFiles();
  const affected = ofSlowTiers((tier) => affectedTests(tier, changes));
  return selectForCi({
    files: ofSlowTiers(testFiles),
    times,
    changes: changes ?? [],
    affected,
    commit: headCommit() ?? '',
  });
}

const { values } = parseArgs({ options: { list: { type: 'boolean' } } });
const times = recordedTimes();
const { selected, leftOut } = selection(process.env.GREVY_SHARD, times);
const counted = (groups) =>
  Object.entries(groups)
    .map(([reason, paths]) => `${paths.length} ${reason}`)
    .join(', ');
const print = (title, groups) => {
  for (const [reason, paths] of Object.entries(groups))
    for (const path of paths) console.log(`${title} (${reason}) ${path}`);
};

if (values.list) print('selected', selected);
print('left out', leftOut);
if (!values.list) {
  const secondsOf = secondsIn(times);
  // The longest files start first, so that no worker starts one when the others are about to finish.
  const files = Object.values(selected)
    .flat()
    .sort((a, b) => secondsOf(b) - secondsOf(a));
  const filesOf = (tier) => files.filter((path) => tierOf(path) === tier);
  const run = new TestRun();
  await run.tier('unit', testFiles('unit').filter(hasLongTests), { title: 'the long tests', isLong: true });
  await run.tier('system', filesOf('system'));
  await run.endToEnd(filesOf('e2e'));
  run.note(`Selected: ${counted(selected)}.`);
  run.note(`Left out: ${counted(leftOut) || 'the other shards'}.`);
  await run.finish();
}
