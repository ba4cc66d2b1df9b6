/** Metrics whose values are worked out when they are scraped, so that they cost nothing in between. */
import { Counter, Gauge, type Registry } from '@prometheus-io/client';
import { SYSTEM_RUNTIME, withTimeout } from '@grevy/runtime';
import { MAX_SCRAPE_WAIT_MS } from '../limits.js';

export type Sample = readonly [labels: Readonly<Record<string, string | number>>, value: number | boolean];

export interface ScrapedMetric<Source> {
  /** The name of the metric. A name that ends with `_total` makes it a counter. */
  readonly name: string;
  readonly help: string;
  readonly labelNames?: readonly string[];
  /** Reads the value of the metric. If it returns undefined, the metric is omitted. */
  readonly read: (source: Source) => number | boolean | readonly Sample[] | undefined;
}

/**
 * Registers metrics whose values are read from a source at each scrape.
 * @param load is called once for each scrape and must not throw; without a result, the metrics are left out
 */
export function registerScrapedMetrics<Source>(
  registry: Registry,
  load: () => Source | Promise<Source | undefined>,
  metrics: readonly ScrapedMetric<Source>[],
): void {
  let loading: Promise<Source | undefined> | undefined;
  for (const { name, help, labelNames = [], read } of metrics) {
    const collect = async (): Promise<void> => {
      const source = await (loading ??= Promise.resolve(load()).finally(() => (loading = undefined)));
      const found = (source === undefined ? undefined : read(source)) ?? [];
      const samples: readonly Sample[] = typeof found === 'object' ? found : [[{}, found]];
      metric.reset();
      // `reset` leaves a sample with the value 0 in a metric without labels. It is removed, so that a metric without a value is
      // omitted.
      if (labelNames.length === 0) metric.remove({});
      for (const [labels, value] of samples) metric.inc(labels, Number(value));
    };
    const options = { name, help, labelNames, registers: [registry], collect };
    const metric: Counter<string> | Gauge<string> = name.endsWith('_total')
      ? new Counter(options)
      : new Gauge(options);
  }
}

/**
 * Returns the result of the work, or undefined if it takes too long. A hanging component must not delay the metrics that would
 * reveal it.
 */
export function resultInTime<T>(work: Promise<T>): Promise<T | undefined> {
  return withTimeout(work, SYSTEM_RUNTIME, MAX_SCRAPE_WAIT_MS);
}
