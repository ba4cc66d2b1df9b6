/** The law of failovers under a few seeds. `npm run simulate -- --failovers` runs as many others as one likes. */
import { expect, test } from 'vitest';
import { simulateFailovers } from '../../packages/simulator/src/failovers/failover-simulation.js';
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
