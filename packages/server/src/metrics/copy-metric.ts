/**
 * The metric that marks a server as a restored copy, which takes no backups. Without it, monitoring could not tell, because such
 * a server is healthy and simply has no backup metrics.
 */
import type { Registry } from '@prometheus-io/client';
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
