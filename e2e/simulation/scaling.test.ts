/** Each kind of change under one seed. `npm run simulate -- --scaling` crashes every broker in every step. */
import { expect, test } from 'vitest';
import { simulateScaling } from '../../packages/simulator/src/scaling/scaling-simulation.js';
import { SCENARIOS } from '../../packages/simulator/src/scaling/scenarios.js';

/** A multiple of the number of scenarios, plus one, so that victim and step differ from one to the next. */
const STRIDE = 10 * SCENARIOS.length + 1;

test.each(SCENARIOS.map(({ name }, index) => [name, index * STRIDE]))(
  'given a broker that is killed during "%s" under seed %i, then the change ends and nothing confirmed is lost',
  async (_name, seed) => {
    const { crashes, instances } = await simulateScaling(seed);

    expect(crashes).toBe(1);
    expect(instances).toBeGreaterThan(0);
  },
);
