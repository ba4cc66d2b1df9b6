/** Whole clusters under the seeds that have found a fault. `e2e/simulation/whole-cluster.test.ts` runs more. */
import { expect, test } from 'vitest';
import { simulateCluster } from '../src/cluster-simulation.js';

test.each([
  [24, 'a checkpoint that a failover had ended was called an error'],
  [263, 'so was one of a leader that stepped down while its log did not answer'],
])(
  'given brokers, network and streams that fail under seed %i (%s), then all that was confirmed ends once',
  async (seed) => {
    const { instances, faults, compared, batchItems } = await simulateCluster(seed);

    expect(instances).toBeGreaterThan(5);
    expect(faults).toBeGreaterThan(5);
    expect(compared).toBeGreaterThan(5);
    expect(batchItems).toBeGreaterThan(0);
  },
);

test('given polls that come and go under faults, then they get only their jobs, and in the append that creates them', async () => {
  const { sharedAppends } = await simulateCluster(2);

  expect(sharedAppends).toBeGreaterThan(0);
});
