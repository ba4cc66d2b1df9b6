/**
 * The metric that marks a restored copy. A copy is healthy and has no backup metrics, so nothing else shows that it takes no
 * backups.
 */
import type { Registry } from 'prom-client';
import { registerScrapedMetrics } from './scraped-metrics.js';

export function registerCopyMetric(registry: Registry, isCopy: boolean): void {
  registerScrapedMetrics(registry, () => ({ isCopy }), [
    {
      name: 'grevy_restored_copy',
      help: '1 if this broker runs as a restored copy, without backups, connectors, exporters and notifications',
      read: (broker) => broker.isCopy,
    },
  ]);
}
