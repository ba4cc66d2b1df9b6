// The lag of the event loop keeps the names of its metrics.
import { Registry } from '@prometheus-io/client';
import { expect, test } from 'vitest';
import { measureEventLoopLag } from '../src/metrics/event-loop-lag.js';
import { processMetrics } from '../src/metrics/process-metrics.js';

test('the process has every statistic of the lag, and a scrape without a sample reports no lag', async () => {
  const registry = new Registry();
  measureEventLoopLag(registry);

  const metrics = await registry.getMetricsAsJSON();

  expect(metrics.map(({ values }) => values[0].value)).toEqual([0, 0, 0, 0, 0, 0, 0]);
  const names = (await processMetrics().getMetricsAsJSON()).map(({ name }) => name);
  expect(names).toEqual(expect.arrayContaining(metrics.map(({ name }) => name)));
});
