/** The gauges of the broker that belong to no partition: job streams and the disk (spec 15 §12.2). */
import { Counter, Gauge, type Registry } from 'prom-client';
import type { OpenJobStreams } from '../open-job-streams.js';

export interface ObservedBroker {
  readonly jobStreams: OpenJobStreams;
  readonly freeDiskBytes: number | undefined;
}

export function registerBrokerGauges(registry: Registry, broker: () => ObservedBroker): void {
  const registers = [registry];
  new Gauge({
    name: 'zeebe_broker_open_job_stream_count',
    help: 'Open job streams',
    registers,
    collect() {
      this.set(broker().jobStreams.count);
    },
  });
  const counter = (name: string, help: string, read: (jobStreams: OpenJobStreams) => number): void => {
    new Counter({
      name,
      help,
      registers,
      collect() {
        this.reset();
        this.inc(read(broker().jobStreams));
      },
    });
  };
  counter(
    'zeebe_broker_jobs_pushed_count_total',
    'Number of jobs that a stream has taken',
    ({ pushed }) => pushed,
  );
  counter(
    'zeebe_broker_jobs_push_fail_count_total',
    'Number of jobs that could not be pushed to any stream',
    ({ notTaken }) => notTaken,
  );
  new Gauge({
    name: 'grevy_disk_free_bytes',
    help: 'Free bytes on the data disk, while disk monitoring is enabled',
    registers,
    collect() {
      const { freeDiskBytes } = broker();
      if (freeDiskBytes !== undefined) this.set(freeDiskBytes);
    },
  });
}
