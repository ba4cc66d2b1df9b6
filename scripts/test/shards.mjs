// The system and end-to-end files outside the gate are divided into shards of equal time. One run of CI has one shard (ADR 202).
import { createHash } from 'node:crypto';
import { CORE } from '../../e2e/areas.mjs';
import { recordedTimes } from './test-times.mjs';
import { filesOfArea, testFiles } from './tiers.mjs';

export const SHARDS = ['1', '2', '3', '4', '5', '6', '7', '8'];
/** A file without a recorded time counts as an average one. */
const DEFAULT_SECONDS = 35;

/** The files that every run of CI has, beside the journeys of `npm test`. */
export const CORE_OF_TIER = { system: ['packages/simulator/test/explorer.system.test.ts'], e2e: CORE };

export const shardOfCommit = (commit) =>
  SHARDS[createHash('sha256').update(commit).digest()[0] % SHARDS.length];

/**
 * Assigns the files, longest first, each to the shard that has the least time so far.
 * @param times seconds by path
 * @returns the files of each shard, longest first, so that no worker starts a long file when the others are about to finish
 */
export function balance(files, times, count = SHARDS.length) {
  const secondsOf = (path) => times[path] ?? DEFAULT_SECONDS;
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
  const gate = [...CORE_OF_TIER[tier], ...filesOfArea('journeys')];
  const files = testFiles(tier).filter((path) => !gate.includes(path));
  return balance(files, recordedTimes())[SHARDS.indexOf(shard)];
}
