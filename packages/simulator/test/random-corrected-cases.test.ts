// More cases for the law of corrections than the explorer's fixed seeds draw (spec 13 §9.7).
// @module-tag long
import { seededRandom } from '@grevy/runtime';
import { expect, it } from 'vitest';
import { Dice } from '../src/explorer/dice.js';
import { checkCorrectedCases } from '../src/explorer/oracles/corrections/right-from-the-start.js';

it('a corrected case goes on like one that was right from the start', async () => {
  const dice = new Dice(seededRandom(Number(process.env['GREVY_SEED']) || 1));
  for (let left = Number(process.env['GREVY_RANDOM_RUNS'] ?? 60); left > 0; left--)
    await expect(checkCorrectedCases(dice)).resolves.toBeUndefined();
}, 280_000);
