import { readText } from '@grevy/test-support/repository/repository';
import { expect, test } from 'vitest';
import { LAWS } from '../../e2e/areas.mjs';
import { balance, filesOfShard, SHARDS } from './shards.mjs';
import { updatedTimes } from './test-times.mjs';
import { filesOfArea, testFiles } from './tiers.mjs';

test('every system and end-to-end file is in every run or in exactly one shard', () => {
  const inShards = ['system', 'e2e'].flatMap((tier) => SHARDS.flatMap((shard) => filesOfShard(tier, shard)));

  expect([...Object.values(LAWS), ...filesOfArea('journeys'), ...inShards].sort()).toEqual(
    [...testFiles('system'), ...testFiles('e2e')].sort(),
  );
});

test('the shards get equal times, whatever the order of the files', () => {
  const times = { a: 90, b: 60, c: 50, d: 50, e: 40, f: 40, g: 30 };
  const files = Object.keys(times);
  const shards = [['a'], ['b', 'g'], ['c', 'e'], ['d', 'f']];

  expect(balance(files, times, 4)).toEqual(shards);
  expect(balance(files.toReversed(), times, 4)).toEqual(shards);
});

test('a new file counts as an average one', () => {
  const times = { a: 300, b: 300, c: 300, d: 2, e: 1 };

  expect(balance([...Object.keys(times), 'new'], times, 4)).toEqual([['a'], ['b'], ['c'], ['new', 'd', 'e']]);
});

test('recording changes only the files that ran, and drops those that are gone', () => {
  const measurements = [
    ['ran', 9],
    ['ran', 4.2],
    ['new', 0.1],
  ];

  expect(
    updatedTimes({ ran: 1, other: 2, gone: 3 }, measurements, ['ran', 'other', 'new', 'unknown']),
  ).toEqual({ new: 1, other: 2, ran: 5 });
});

test('an unknown shard is an error, and not an empty run', () => {
  expect(() => filesOfShard('e2e', '9')).toThrow('There is no shard "9"');
});

test('the GitHub workflow runs every shard', () => {
  expect(readText('.github/workflows/ci.yml')).toContain(`shard: [${SHARDS.join(', ')}]`);
});
