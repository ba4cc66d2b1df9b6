// Divides the system and end-to-end files into shards of equal time, so that several machines can run all of them (ADR 202).
import { LAWS } from '../../e2e/areas.mjs';
import { recordedTimes, secondsIn } from './test-times.mjs';
import { filesOfArea, testFiles } from './tiers.mjs';

export const SHARDS = ['1', '2', '3', '4', '5', '6', '7', '8'];

/**
 * Assigns the files, longest first, each to the shard that has the least time so far.
 * @param times seconds by path
 * @returns the files of each shard, longest first, so that no worker starts a long file when the others are about to finish
 */
export function balance(files, times, count = SHARDS.length) {
  const secondsOf = secondsIn(times);
  const shards = Array.from({ length: count }, () => ({ paths: [], seconds: 0 }));
  for (const path of files.toSorted().sort((a, b) => secondsOf(b) - secondsOf(a))) {
    const shortest = shards.reduce((least, shard) => (shard.seconds < least.seconds ? shard : least));
    shortest.paths.push(path);
    shortest.seconds += secondsOf(path);
  }
  return shards.map(({ paths }) => paths);
}

/** @param tier `system` or `e2e`. The tiers run one after the other, so each is balanced by itself. */
export function filesOfShard(tier, shard) {
  if (!SHARDS.includes(shard))
    throw new Error(`There is no shard "${shard}". The shards are ${SHARDS.join(', ')}.`);
  const inEveryRun = [...Object.values(LAWS), ...filesOfArea('journeys')];
  const files = testFiles(tier).filter((path) => !inEveryRun.includes(path));
  return balance(files, recordedTimes())[SHARDS.indexOf(shard)];
}
