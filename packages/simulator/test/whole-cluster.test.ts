/** Whole clusters under seeds: those that have found a fault, and the first ones. `npm run simulate -- --cluster` runs others. */
import { expect, test } from 'vitest';
import { simulateCluster } from '../src/cluster-simulation.js';

/** In the tests of every change; thousands run by the command. */
const SEEDS = 300;
const SEEDS_PER_TEST = 10;
const FIRST_SEEDS = Array.from({ length: SEEDS / SEEDS_PER_TEST }, (_, index) => 1 + index * SEEDS_PER_TEST);

test.each([
  [24, 'a checkpoint that a take-over had ended was called an error'],
  [263, 'so was one of a leader that resigned while its log did not answer'],
])(
  'given brokers, network and streams that fail under seed %i (%s), then all that was confirmed ends once',
  async (seed) => {
    const { instances, faults, compared } = await simulateCluster(seed);

    expect(instances).toBeGreaterThan(5);
    expect(faults).toBeGreaterThan(5);
    expect(compared).toBeGreaterThan(5);
  },
  120_000,
);

test.each(FIRST_SEEDS)(
  'given ten seeds from %i on, then all that was confirmed ends once, also with replicas that begin with a snapshot',
  async (first) => {
    let snapshots = 0;
    for (let seed = first; seed < first + SEEDS_PER_TEST; seed++) {
      const { instances, restored } = await simulateCluster(seed).catch((cause: unknown) => {
        throw new Error(`Seed ${seed}: ${String(cause)}`, { cause });
      });
      expect(instances).toBeGreaterThan(5);
      snapshots += restored;
    }
    expect(snapshots).toBeGreaterThan(0);
  },
  300_000,
);
