/**
 * The metrics of the log on disk, under the names that Zeebe uses for its Raft journal (spec 15 §12.3). Record positions take the
 * place of Raft indexes.
 */
import { Gauge, Histogram, type Registry } from 'prom-client';
import type { LogObserver } from '@grevy/log';
import type { TurnResult } from '../core/turn.js';
import { CollectedMetrics, LATENCY_BUCKETS, TalliedCounter, TalliedHistogram } from '@grevy/management';

/** The name that Zeebe gives to the group of all partitions. */
export const PARTITION_GROUP = 'raft-partition';

const BYTES_PER_KIB = 1024;

/** The metrics that are updated with every append have only constant labels. */
const NO_LABELS: readonly string[] = [];

export class LogMetrics implements LogObserver {
  readonly #appendLatency: TalliedHistogram;
  readonly #flushTimes: readonly TalliedHistogram[];
  readonly #appends: TalliedCounter;
  readonly #appendedKib: TalliedCounter;
  readonly #openTime: Gauge<'partition'>;
  readonly #commits: TalliedCounter;
  readonly #compactionTime: Histogram<'partitionGroupName' | 'partition'>;

  constructor(
    private readonly registry: Registry,
    private readonly partition: string,
  ) {
    const registers = [registry];
    const common = { labelNames: [], constantLabels: { partition }, registers };
    const histogram = (name: string, help: string) =>
      new TalliedHistogram({ ...common, name, help, buckets: LATENCY_BUCKETS });
    const counter = (name: string, help: string, constantLabels = common.constantLabels) =>
      new TalliedCounter({ ...common, name, help, constantLabels });
    this.#appendLatency = histogram(
      'atomix_journal_append_latency',
      'Seconds that a write to the log takes, without the sync',
    );
    this.#flushTimes = [
      histogram('atomix_journal_flush_time', 'Seconds that a sync of the log takes'),
      histogram('atomix_segment_flush_time', 'Seconds that a sync of a log segment takes'),
    ];
    this.#appends = counter('atomix_journal_append_rate_total', 'Number of appends to the log');
    this.#appendedKib = counter('atomix_journal_append_data_rate_total', 'KiB appended to the log');
    this.#openTime = new Gauge({
      name: 'atomix_journal_open_time',
      help: 'Seconds until the log was open and recovered',
      labelNames: ['partition'],
      registers,
    });
    const ofGroup = { partitionGroupName: PARTITION_GROUP, partition };
    this.#commits = counter(
      'atomix_commit_entries_rate_total',
      'Number of appends that are durable',
      ofGroup,
    );
    this.#compactionTime = new Histogram({
      name: 'atomix_compaction_time_ms',
      help: 'Milliseconds that the compaction of the log took',
      labelNames: ['partitionGroupName', 'partition'],
      buckets: LATENCY_BUCKETS,
      registers,
    });
  }

  observeSegments(count: () => number): void {
    const metrics = new CollectedMetrics(this.registry, count, { partition: this.partition });
    metrics.gauge('atomix_segment_count', 'Files that hold the log', (segments) => segments);
  }

  opened(durationMs: number): void {
    this.#openTime.set({ partition: this.partition }, durationMs / 1_000);
  }

  written(durationMs: number): void {
    this.#appendLatency.observe(NO_LABELS, durationMs / 1_000);
  }

  synced(durationMs: number): void {
    for (const times of this.#flushTimes) times.observe(NO_LABELS, durationMs / 1_000);
  }

  committed({ payload }: TurnResult): void {
    this.#appends.inc(NO_LABELS);
    this.#appendedKib.inc(NO_LABELS, payload.length / BYTES_PER_KIB);
    this.#commits.inc(NO_LABELS);
  }

  trimmed(durationMs: number): void {
    this.#compactionTime.observe(
      { partitionGroupName: PARTITION_GROUP, partition: this.partition },
      durationMs,
    );
  }
}
