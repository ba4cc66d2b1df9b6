/** Whole clusters under a few seeds. `npm run simulate -- --cluster` runs as many others as one likes. */
import { expect, test } from 'vitest';
import { FIRST_SEED } from './first-seed.js';
import { simulateCluster } from '../../packages/simulator/src/cluster-simulation.js';

const SEEDS = Number(process.env['GREVY_RANDOM_RUNS'] ?? 9);

test(
  `given ${SEEDS} seeds, then all that was confirmed ends once, also with replicas that begin with a snapshot`,
  async () => {
    let snapshots = 0;
    let deletions = 0;
    for (let seed = FIRST_SEED; seed < FIRST_SEED + SEEDS; seed++) {
      const { instances, restored, deletedInstances } = await simulateCluster(seed).catch(
        (cause: unknown) => {
          throw new Error(`Seed ${seed}: ${String(cause)}`, { cause });
        },
      );
      expect(instances).toBeGreaterThan(5);
      snapshots += restored;
      deletions += deletedInstances;
    }
    expect(snapshots).toBeGreaterThan(0);
    expect(deletions).toBeGreaterThan(0);
  },
  SEEDS * 35_000,
);
