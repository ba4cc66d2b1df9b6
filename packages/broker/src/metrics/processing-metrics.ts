/** The metrics of a partition's processing: commands, turns and appends (spec 15 §12.1, §12.2). */
import { Counter, Gauge, Histogram, type Registry } from 'prom-client';
import type { CommitTiming } from '../partition/partition-listener.js';
import type { Recovered } from '../partition/recovery.js';
import type { TurnResult } from '../core/turn.js';
import {
  APPEND_KILOBYTE_BUCKETS,
  APPEND_RECORD_BUCKETS,
  BATCH_COMMAND_BUCKETS,
  BATCH_DURATION_BUCKETS,
  LATENCY_BUCKETS,
  TalliedCounter,
  TalliedHistogram,
} from '@grevy/management';
import { PARTITION_GROUP } from './log-metrics.js';

/** All labels of these histograms are constant. */
const NO_LABELS: readonly string[] = [];

export class ProcessingMetrics {
  readonly #records: TalliedCounter;
  readonly #replayed: Counter<'partition'>;
  readonly #recoveryTime: Gauge<'partition'>;
  readonly #latency: TalliedHistogram;
  readonly #duration: TalliedHistogram;
  readonly #batchDuration: TalliedHistogram;
  readonly #batchCommands: TalliedHistogram;
  readonly #appendLatency: TalliedHistogram;
  readonly #commitLatency: TalliedHistogram;
  readonly #appendRecords: TalliedHistogram;
  readonly #appendKilobytes: TalliedHistogram;
  readonly #postCommit: TalliedHistogram;
  readonly #repetitions: Counter<'partition'>;
  readonly #replaySource: Gauge<'partition'>;
  readonly #replayDuration: Histogram<'partition'>;
  readonly #transitionLatency: Gauge<'partition'>;
  readonly #bootstrapTime: Gauge<'partitionGroupName' | 'partition'>;

  constructor(
    registry: Registry,
    private readonly partition: string,
  ) {
    const registers = [registry];
    const histogram = (
      name: string,
      help: string,
      buckets: readonly number[] = LATENCY_BUCKETS,
      labels: Readonly<Record<string, string>> = {},
    ) =>
      new TalliedHistogram({
        name,
        help,
        labelNames: [],
        constantLabels: { ...labels, partition },
        buckets,
        registers,
      });
    this.#records = new TalliedCounter({
      name: 'zeebe_stream_processor_records_total',
      help: 'Number of records processed, skipped and written by the partition',
      labelNames: ['action'],
      constantLabels: { partition },
      registers,
    });
    this.#replayed = new Counter({
      name: 'zeebe_replay_events_total',
      help: 'Number of records replayed at the start',
      labelNames: ['partition'],
      registers,
    });
    this.#recoveryTime = new Gauge({
      name: 'zeebe_stream_processor_startup_recovery_time',
      help: 'Milliseconds that the last recovery has taken',
      labelNames: ['partition'],
      registers,
    });
    this.#latency = histogram(
      'zeebe_stream_processor_latency',
      'Seconds between the arrival of a command and its processing',
    );
    this.#duration = histogram(
      'zeebe_stream_processor_processing_duration',
      'Seconds that the processing of one command takes',
      LATENCY_BUCKETS,
      { recordType: 'COMMAND' },
    );
    this.#batchDuration = histogram(
      'zeebe_stream_processor_batch_processing_duration',
      'Seconds that one command takes, including its follow-up commands',
      BATCH_DURATION_BUCKETS,
    );
    this.#batchCommands = histogram(
      'zeebe_stream_processor_batch_processing_commands',
      'Commands of one batch, follow-up commands included',
      BATCH_COMMAND_BUCKETS,
    );
    this.#appendLatency = histogram(
      'zeebe_log_appender_append_latency',
      'Seconds until the log has taken an append',
    );
    this.#commitLatency = histogram(
      'zeebe_log_appender_commit_latency',
      'Seconds until an append is durable',
    );
    this.#appendRecords = histogram(
      'zeebe_sequencer_batch_size',
      'Records of one append',
      APPEND_RECORD_BUCKETS,
    );
    this.#appendKilobytes = histogram(
      'zeebe_sequencer_batch_length_bytes',
      'Kilobytes of one append',
      APPEND_KILOBYTE_BUCKETS,
    );
    this.#postCommit = histogram(
      'zeebe_stream_processor_batch_processing_post_commit_tasks',
      'Seconds that the side effects of an append take',
      BATCH_DURATION_BUCKETS,
    );
    this.#repetitions = new Counter({
      name: 'zeebe_stream_processor_batch_processing_retry_total',
      help: 'Number of batches that were retried because they grew too large',
      labelNames: ['partition'],
      registers,
    });
    this.#replaySource = new Gauge({
      name: 'zeebe_replay_last_source_position',
      help: 'Position of the last command whose results were replayed at the start',
      labelNames: ['partition'],
      registers,
    });
    this.#replayDuration = new Histogram({
      name: 'zeebe_replay_event_batch_replay_duration',
      help: 'Seconds that the replay of one append takes',
      labelNames: ['partition'],
      buckets: LATENCY_BUCKETS,
      registers,
    });
    this.#transitionLatency = new Gauge({
      name: 'zeebe_leader_transition_latency',
      help: 'Milliseconds until the partition accepted commands',
      labelNames: ['partition'],
      registers,
    });
    this.#bootstrapTime = new Gauge({
      name: 'atomix_partition_server_bootstrap_time',
      help: 'Milliseconds until the partition accepted commands',
      labelNames: ['partitionGroupName', 'partition'],
      registers,
    });
  }

  /**
   * Records the metrics of a finished recovery.
   * @param durationMs the time since the partition began to open
   */
  recovered({ replay, batchDurationsMs }: Recovered, durationMs: number): void {
    const { partition } = this;
    this.#repetitions.inc({ partition }, 0);
    this.#replayed.inc({ partition }, replay.replayedRecords);
    this.#replaySource.set({ partition }, replay.lastProcessedPosition);
    for (const batchMs of batchDurationsMs) this.#replayDuration.observe({ partition }, batchMs / 1_000);
    this.#recoveryTime.set({ partition }, durationMs);
    this.#transitionLatency.set({ partition }, durationMs);
    this.#bootstrapTime.set({ partitionGroupName: PARTITION_GROUP, partition }, durationMs);
  }

  /** Counts a turn whose batch, if it has one, the log has confirmed. */
  committed(result: TurnResult, { commitMs, postCommitMs }: CommitTiming): void {
    const { partition } = this;
    const { processed, timings } = result;
    this.#records.inc(['processed'], processed.length);
    this.#records.inc(['written'], result.recordCount);
    this.#records.inc(['skipped'], result.skippedCommands.length);
    if (result.recordCount === 0) return;
    if (result.repeatedBatches > 0) this.#repetitions.inc({ partition }, result.repeatedBatches);
    this.#postCommit.observe(NO_LABELS, postCommitMs / 1_000);
    for (const { latencyMs, durationMs, batchCommands } of timings) {
      this.#batchCommands.observe(NO_LABELS, batchCommands);
      this.#latency.observe(NO_LABELS, latencyMs / 1_000);
      this.#duration.observe(NO_LABELS, durationMs / 1_000);
      this.#batchDuration.observe(NO_LABELS, durationMs / 1_000);
    }
    this.#appendLatency.observe(NO_LABELS, commitMs / 1_000);
    this.#commitLatency.observe(NO_LABELS, commitMs / 1_000);
    this.#appendRecords.observe(NO_LABELS, result.recordCount);
    this.#appendKilobytes.observe(NO_LABELS, result.payload.length / 1_024);
  }
}
