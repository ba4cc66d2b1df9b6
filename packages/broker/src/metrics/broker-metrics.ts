/** The broker's metrics: its process, its partitions' states, and what the partitions count (spec 15 §12). */
import { CollectedMetrics, CreatedSeries, type PartitionStatus } from '@grevy/management';
import { Registry } from '@prometheus-io/client';
import { RAFT_GROUP } from './metric-group.js';
import type { PartitionPort } from '../partition/partition-port.js';
import { processMetrics } from './process-metrics.js';

export class BrokerMetrics {
  readonly registry = new Registry();
  readonly #process = processMetrics();
  readonly #created = new CreatedSeries();
  readonly #others: (() => Promise<object[][]>)[] = [];

  constructor(private readonly partitions: () => readonly PartitionPort[]) {
    const gauge = (name: string, help: string, read: (status: PartitionStatus) => number, labels = {}) =>
      this.partitionGauge(name, help, ({ status }) => read(status), labels);
    gauge(
      'zeebe_stream_processor_last_processed_position',
      'Position of the last command that was processed',
      (status) => status.lastProcessedPosition,
    );
    gauge(
      'zeebe_log_appender_last_committed_position',
      'Position of the last durable record',
      (status) => status.confirmedPosition,
    );
    gauge('zeebe_pending_incidents_total', 'Number of open incidents', (status) => status.openIncidents);
    gauge(
      'zeebe_banned_instances_total',
      'Number of banned process instances',
      (status) => status.bannedInstances,
    );
    gauge(
      'grevy_suspended_instances',
      'Number of suspended process instances',
      (status) => status.suspendedInstances ?? 0,
    );
    gauge(
      'zeebe_process_definitions_draining_count',
      'Number of deleted process definitions that still have running instances',
      (status) => status.drainingDefinitions ?? 0,
    );
    gauge(
      'zeebe_buffered_messages_count',
      'Number of published messages that wait to be correlated',
      (status) => status.bufferedMessages,
    );
    gauge(
      'zeebe_health',
      '1 healthy, 0 an exporter is blocked, the disk is full, or the log or the thread does not respond, -1 dead',
      healthNumber,
    );
    gauge('grevy_partition_thread_hung', '1 while the thread of the partition does not respond', (status) =>
      Number(status.isThreadHung === true),
    );
    gauge(
      'atomix_role',
      'Role of this broker in each partition: 3 leads it, 1 follows, 0 has stopped',
      ({ health, isFollower }) => (health === 'DEAD' ? 0 : isFollower === true ? 1 : 3),
      RAFT_GROUP,
    );
    gauge(
      'atomix_partition_raft_commit_index',
      'Position of the last durable record',
      ({ confirmedPosition }) => confirmedPosition,
      RAFT_GROUP,
    );
  }

  /** Registers a gauge that is read from each partition at each scrape. */
  partitionGauge(name: string, help: string, read: (partition: PartitionPort) => number, labels = {}): void {
    const labelNames = [...Object.keys(labels), 'partition'];
    new CollectedMetrics(this.registry, this.partitions).series(name, help, labelNames, (partitions) =>
      partitions.map((each) => [{ ...labels, partition: String(each.partitionId) }, read(each)]),
    );
  }

  /** Adds a source of metrics from other processes, whose values are summed with the broker's own. */
  include(read: () => Promise<object[][]>): void {
    this.#others.push(read);
  }

  /** Returns all metrics in the Prometheus text format. */
  async exposition(): Promise<string> {
    const counted = await Promise.all(this.partitions().map((partition) => partition.metrics()));
    const others = await Promise.all(this.#others.map((read) => read()));
    const own = await Promise.all([this.#process, this.registry].map((each) => each.getMetricsAsJSON()));
    const all = Registry.aggregate([...own, ...counted, ...others.flat()]);
    const text = await all.metrics();
    return text + (await this.#created.exposition(await all.getMetricsAsJSON()));
  }
}

function healthNumber({ health, exportersHealthy, isThreadHung }: PartitionStatus): number {
  if (health === 'DEAD') return -1;
  return health === 'HEALTHY' && exportersHealthy && isThreadHung !== true ? 1 : 0;
}
