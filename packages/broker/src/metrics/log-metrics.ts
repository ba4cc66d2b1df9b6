/**
 * The metrics of the log on disk, under the names that Zeebe uses for its Raft journal (spec 15 §12.3). Record positions take the
 * place of Raft indexes.
 */
import type { LogObserver } from '@grevy/log';
import type { TurnResult } from '../core/turn.js';
import { CollectedMetrics, LATENCY_BUCKETS } from '@grevy/management';
import { MetricGroup, NO_LABELS, RAFT_GROUP } from './metric-group.js';

const BYTES_PER_KIB = 1024;

export class LogMetrics extends MetricGroup implements LogObserver {
  readonly #appendLatency = this.histogram(
    'atomix_journal_append_latency',
    'Seconds that a write to the log takes, without the sync',
  );
  readonly #flushTimes = [
    this.histogram('atomix_journal_flush_time', 'Seconds that a sync of the log takes'),
    this.histogram('atomix_segment_flush_time', 'Seconds that a sync of a log segment takes'),
  ];
  readonly #appends = this.counter('atomix_journal_append_rate_total', 'Number of appends to the log');
  readonly #appendedKib = this.counter('atomix_journal_append_data_rate_total', 'KiB appended to the log');
  readonly #openTime = this.gauge('atomix_journal_open_time', 'Seconds until the log was open and recovered');
  readonly #commits = this.counter(
    'atomix_commit_entries_rate_total',
    'Number of appends that are durable',
    NO_LABELS,
    RAFT_GROUP,
  );
  readonly #compactionTime = this.histogram(
    'atomix_compaction_time_ms',
    'Milliseconds that the compaction of the log took',
    LATENCY_BUCKETS,
    RAFT_GROUP,
  );

  observeSegments(count: () => number): void {
    const metrics = new CollectedMetrics(this.registry, count, { partition: this.partition });
    metrics.gauge('atomix_segment_count', 'Files that hold the log', (segments) => segments);
  }

  opened(durationMs: number): void {
    this.#openTime.set(durationMs / 1_000);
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
    this.#compactionTime.observe(NO_LABELS, durationMs);
  }
}
