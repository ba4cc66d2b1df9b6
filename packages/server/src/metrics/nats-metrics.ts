/** The metrics of the `nats-server` beside a broker or a standalone gateway, or of the connection to an external NATS. */
import type { NatsReport } from '@grevy/cluster/gateway';
import type { Registry } from '@prometheus-io/client';
import { registerScrapedMetrics, resultInTime, type ScrapedMetric } from './scraped-metrics.js';

const METRICS: readonly ScrapedMetric<NatsReport>[] = [
  { name: 'grevy_nats_up', help: '1 if NATS responds', read: ({ isUp }) => isUp },
  {
    name: 'grevy_nats_restarts_total',
    help: 'Restarts of nats-server after it had exited or stopped working',
    read: ({ restarts }) => restarts,
  },
  {
    name: 'grevy_nats_healthy',
    help: '1 if nats-server passes its own health check',
    read: ({ server }) => server?.isHealthy,
  },
  {
    name: 'grevy_nats_peers',
    help: 'Servers of other brokers and gateways that nats-server is connected to',
    read: ({ server }) => server?.peers,
  },
  {
    name: 'grevy_nats_memory_bytes',
    help: 'Resident memory of nats-server',
    read: ({ server }) => server?.memoryBytes,
  },
  {
    name: 'grevy_nats_storage_bytes',
    help: 'Bytes of logs, snapshots and documents that nats-server stores',
    read: ({ server }) => server?.storageBytes,
  },
  {
    name: 'grevy_nats_slow_consumers_total',
    help: 'Connections and routes that nats-server has found too slow',
    read: ({ server }) => server?.slowConsumers,
  },
  {
    name: 'grevy_cluster_secret_rotating',
    help: '1 while the old cluster secret is still needed, 0 when the rotation is complete',
    read: ({ isRotatingSecret }) => isRotatingSecret,
  },
];

export function registerNatsMetrics(registry: Registry, report: () => Promise<NatsReport>): void {
  let last: NatsReport | undefined;
  const load = async () => {
    last = (await resultInTime(report())) ?? { isUp: false, restarts: last?.restarts };
    return last;
  };
  registerScrapedMetrics(registry, load, METRICS);
}
