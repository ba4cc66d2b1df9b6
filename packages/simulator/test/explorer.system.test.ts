/** The explorer under fixed seeds. `npm run explore` runs new ones (docs/contributing/explorer.md). */
import { createHash } from 'node:crypto';
import { expect, test } from 'vitest';
import { explore } from '../src/explorer/exploration.js';
import type { CreateOracle } from '../src/explorer/oracle.js';

const SEEDS = Array.from({ length: 50 }, (_, index) => index + 1);

test.each(SEEDS)('given seed %i, then the product keeps every rule', async (seed) => {
  const { finding, recordCount } = await explore(seed);

  expect(finding?.message, `npm run explore -- --first ${seed} --seeds 1`).toBeUndefined();
  expect(recordCount).toBeGreaterThan(0);
});

test.each([1, 14])('given seed %i twice, then the steps and the logs are the same', async (seed) => {
  const run = async () => {
    const logs = createHash('sha256');
    const reader: CreateOracle = (product) => ({
      conclude() {
        for (const { payload } of product.partitionIds.flatMap((id) => product.batchesOf(id)))
          logs.update(payload);
      },
    });
    const { scenario, finding } = await explore(seed, [reader]);
    expect(finding).toBeUndefined();
    return { scenario, logs: logs.digest('hex') };
  };

  expect(await run()).toEqual(await run());
});
