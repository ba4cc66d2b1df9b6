/** The law of failovers under a few seeds. `npm run simulate` runs others with `--failovers` and `--busy-scaling`. */
import { expect, test } from 'vitest';
import { simulateFailovers } from '../../packages/simulator/src/failovers/failover-simulation.js';
import { simulateBusyScaling } from '../../packages/simulator/src/scaling/scaling-simulation.js';
import { FIRST_SEED } from './first-seed.js';

const SEEDS = Number(process.env['GREVY_RANDOM_RUNS'] ?? 9);

test(
  `given ${SEEDS} seeds, then a client that never retries sees no error, and no request or job takes effect twice`,
  async () => {
    let [failovers, compactedLogs] = [0, 0];
    for (let seed = FIRST_SEED; seed < FIRST_SEED + SEEDS; seed++) {
      const { claims, epochs, compacted } = await simulateFailovers(seed).catch((cause: unknown) => {
        throw new Error(`Seed ${seed}: ${String(cause)}`, { cause });
      });
      expect(claims).toBeGreaterThan(20);
      failovers += epochs - 3;
      compactedLogs += compacted;
    }
    expect(failovers).toBeGreaterThan(SEEDS);
    expect(compactedLogs).toBeGreaterThan(0);
  },
  SEEDS * 35_000,
);

// Whether one run meets an open request depends on its timing, so each effect is counted over several runs.
test.each([
  ['leadership moves to an added broker', 'movesToAddedBrokers', [22, 44, 55]],
  ['a broker that leads is removed', 'movesFromRemovedBrokers', [24, 35, 79]],
  ['partitions are added', 'addedPartitions', [6, 17]],
] as const)(
  'given that %s while requests are open, with and without a kill, then a client that never retries notices nothing',
  async (_name, effect, seeds) => {
    const results = [];
    for (const seed of seeds) {
      const result = await simulateBusyScaling(seed).catch((cause: unknown) => {
        throw new Error(`Seed ${seed}: ${String(cause)}`, { cause });
      });
      results.push(result);
    }

    expect(results.reduce((sum, result) => sum + result[effect], 0)).toBeGreaterThan(0);
    expect(new Set(results.map(({ crashes }) => crashes))).toEqual(new Set([0, 1]));
  },
);

test('given a leader that is killed while it steps down for its removal, then no call fails', async () => {
  expect(await simulateBusyScaling(64)).toMatchObject({ crashes: 1 });
});
