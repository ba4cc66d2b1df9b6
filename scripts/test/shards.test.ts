import { readText } from '@grevy/test-support/repository/repository';
import { expect, test } from 'vitest';
import { CORE_OF_TIER, filesOfShard, SHARDS } from './shards.mjs';
import { filesOfArea, testFiles } from './tiers.mjs';

test('every system and end-to-end file is in the gate or in exactly one shard', () => {
  const filesOf = (tier) => [...CORE_OF_TIER[tier], ...SHARDS.flatMap((shard) => filesOfShard(tier, shard))];

  expect(filesOf('system').sort()).toEqual(testFiles('system'));
  expect([...filesOf('e2e'), ...filesOfArea('journeys')].sort()).toEqual(testFiles('e2e'));
});

test('an unknown shard is an error, and not an empty run', () => {
  expect(() => filesOfShard('e2e', '5')).toThrow('There is no shard "5"');
});

test('the GitHub workflow runs every shard', () => {
  expect(readText('.github/workflows/ci.yml')).toContain(`shard: [${SHARDS.join(', ')}]`);
});
