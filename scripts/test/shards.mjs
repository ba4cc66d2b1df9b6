// The system and end-to-end files outside the gate are divided into fixed shards. One run of CI has one shard (ADR 202).
import { createHash } from 'node:crypto';
import { CORE } from '../../e2e/areas.mjs';
import { filesOfArea, testFiles } from './tiers.mjs';

export const SHARDS = ['1', '2', '3', '4'];

/** The files that every run of CI has, beside the journeys of `npm test`. */
export const CORE_OF_TIER = { system: ['packages/simulator/test/explorer.system.test.ts'], e2e: CORE };

/** The shard of a file's path or of a commit. A hash gives every shard files of all areas, and a new file moves no other. */
export const shardOf = (name) => SHARDS[createHash('sha256').update(name).digest()[0] % SHARDS.length];

/** @param tier `system` or `e2e` */
export function filesOfShard(tier, shard) {
  if (!SHARDS.includes(shard))
    throw new Error(`There is no shard "${shard}". The shards are ${SHARDS.join(', ')}.`);
  const gate = [...CORE_OF_TIER[tier], ...filesOfArea('journeys')];
  return testFiles(tier).filter((path) => !gate.includes(path) && shardOf(path) === shard);
}
