/** The metrics for damage to the streams of a cluster. */
import type { JoinedCluster, StoreReport } from '@grevy/cluster';
import { Registry } from '@prometheus-io/client';
import { registerScrapedMetrics, type ScrapedMetric } from './scraped-metrics.js';

const METRICS: readonly ScrapedMetric<readonly StoreReport[]>[] = [
  {
    name: 'grevy_storage_damaged',
    help: '1 while data of that store is damaged on this broker',
    labelNames: ['store'],
    read: (stores) => stores.map(({ store, isDamaged }) => [{ store }, isDamaged]),
  },
  {
    name: 'grevy_storage_repair_timestamp_seconds',
    help: 'When a damaged replica of that store was last rebuilt; 0 if none was since the start',
    labelNames: ['store'],
    read: (stores) => stores.map(({ store, repairedAtMs = 0 }) => [{ store }, repairedAtMs / 1000]),
  },
];

/**
 * Returns the metrics of the cluster's stores. It omits a store that is never checked, such as the streams of an external NATS.
 */
export function storageMetrics(cluster: JoinedCluster | undefined): Registry {
  const load = () => Promise.resolve(cluster?.storeReports?.() ?? []);
  // These metrics get a separate registry, so that other parts of the broker can report their stores under the same metric names.
  const registry = new Registry();
  registerScrapedMetrics(registry, load, METRICS);
  return registry;
}
