/** Whole clusters under the first seeds. `npm run simulate -- --cluster` runs as many others as one likes. */
import { expect, test } from 'vitest';
import { simulateCluster } from '../../packages/simulator/src/cluster-simulation.js';

const SEEDS = 9;

test(`given ${SEEDS} seeds, then all that was confirmed ends once, also with replicas that begin with a snapshot`, async () => {
  let snapshots = 0;
  let deletions = 0;
  for (let seed = 1; seed <= SEEDS; seed++) {
    const { instances, restored, deletedInstances } = await simulateCluster(seed).catch((cause: unknown) => {
      throw new Error(`Seed ${seed}: ${String(cause)}`, { cause });
    });
    expect(instances).toBeGreaterThan(5);
    snapshots += restored;
    deletions += deletedInstances;
  }
  expect(snapshots).toBeGreaterThan(0);
  expect(deletions).toBeGreaterThan(0);
}, 300_000);
