/** The gauges of the broker that belong to no partition: job streams and the disk (spec 15 §12.2). */
import { CollectedMetrics } from '@grevy/management';
import { Gauge, type Registry } from '@prometheus-io/client';
import type { OpenJobStreams } from '../open-job-streams.js';

export interface ObservedBroker {
  readonly jobStreams: OpenJobStreams;
  readonly freeDiskBytes: number | undefined;
}

export function registerBrokerGauges(registry: Registry, broker: () => ObservedBroker): void {
  const metrics = new CollectedMetrics(registry, () => broker().jobStreams);
  metrics.gauge('zeebe_broker_open_job_stream_count', 'Open job streams', ({ count }) => count);
  metrics.counter(
    'zeebe_broker_jobs_pushed_count_total',
    'Number of jobs that a stream has taken',
    ({ pushed }) => pushed,
  );
  metrics.counter(
    'zeebe_broker_jobs_push_fail_count_total',
    'Number of jobs that could not be pushed to any stream',
    ({ notTaken }) => notTaken,
  );
  new Gauge({
    name: 'grevy_disk_free_bytes',
    help: 'Free bytes on the data disk, while disk monitoring is enabled',
    registers: [registry],
    collect() {
      const { freeDiskBytes } = broker();
      if (freeDiskBytes !== undefined) this.set(freeDiskBytes);
    },
  });
}
