// More cases for the law of moves and migrations than the explorer's fixed seeds draw (spec 30 §8.9, §9.2).
// @module-tag long
import { seededRandom } from '@grevy/runtime';
import { expect, it } from 'vitest';
import { Dice } from '../src/explorer/dice.js';
import { checkRepairedCases } from '../src/explorer/oracles/moves/work-once.js';

it('a move or a migration repeats no work, skips none and strands no instance', async () => {
  const dice = new Dice(seededRandom(Number(process.env['GREVY_SEED']) || 1));
  for (let left = Number(process.env['GREVY_RANDOM_RUNS'] ?? 10); left > 0; left--)
    await expect(checkRepairedCases(dice, 20)).resolves.toBeUndefined();
}, 280_000);
