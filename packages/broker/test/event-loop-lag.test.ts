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

test('the lag of several processes is that of the slowest, and not their sum', async () => {
  const registry = new Registry();
  measureEventLoopLag(registry);
  const metrics = await registry.getMetricsAsJSON();
  const withLag = (value) => metrics.map((metric) => ({ ...metric, values: [{ labels: {}, value }] }));

  const all = await Registry.aggregate([withLag(0.03), withLag(0.08), withLag(0.04)]).getMetricsAsJSON();

  expect(all.map(({ values }) => values[0].value)).toEqual(metrics.map(() => 0.08));
});
