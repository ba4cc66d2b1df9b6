import { Histogram, Registry } from '@prometheus-io/client';
import { describe, expect, it } from 'vitest';
import { TalliedHistogram } from '../src/metrics/tallied-histogram.js';

const BUCKETS = [0.5, 1, 10];

describe('a tallied histogram', () => {
  it("given the same values, then its registry says the same as one with the library's histogram", async () => {
    const [own, library] = [new Registry(), new Registry()];
    const common = { name: 'calls', help: 'Calls', buckets: BUCKETS };
    const tallied = new TalliedHistogram({
      ...common,
      labelNames: ['method'],
      constantLabels: { partition: '1' },
      registers: [own],
    });
    const histogram = new Histogram({
      ...common,
      labelNames: ['method', 'partition'],
      registers: [library],
    });

    for (const [method, value] of [
      ['create', 0.5],
      ['create', 0.51],
      ['complete', 10.5],
      ['create', 0],
    ] as const) {
      tallied.observe([method], value);
      histogram.observe({ method, partition: '1' }, value);
    }

    expect(await own.metrics()).toBe(await library.metrics());
    const summedUp = async (registry: Registry) => {
      const metrics = await registry.getMetricsAsJSON();
      return Registry.aggregate([metrics, metrics]).metrics();
    };
    expect(await summedUp(own)).toBe(await summedUp(library));
  });

  it('shows no series before its first value', async () => {
    const registry = new Registry();
    new TalliedHistogram({
      name: 'calls',
      help: 'Calls',
      labelNames: ['method'],
      buckets: BUCKETS,
      registers: [registry],
    });

    expect((await registry.getMetricsAsJSON()).flatMap(({ values }) => values)).toEqual([]);
  });
});
