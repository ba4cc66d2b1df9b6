/** The metrics of a partition's processing: commands, turns and appends (spec 15 §12.1, §12.2). */
import type { CommitTiming } from '../partition/partition-listener.js';
import type { Recovered } from '../partition/recovery.js';
import type { TurnResult } from '../core/turn.js';
import {
  APPEND_KILOBYTE_BUCKETS,
  APPEND_RECORD_BUCKETS,
  BATCH_COMMAND_BUCKETS,
  BATCH_DURATION_BUCKETS,
  LATENCY_BUCKETS,
} from '@grevy/management';
import { MetricGroup, NO_LABELS, RAFT_GROUP } from './metric-group.js';

export class ProcessingMetrics extends MetricGroup {
  readonly #records = this.counter(
    'zeebe_stream_processor_records_total',
    'Number of records processed, skipped and written by the partition',
    ['action'],
  );
  readonly #replayed = this.counter('zeebe_replay_events_total', 'Number of records replayed at the start');
  readonly #recoveryTime = this.gauge(
    'zeebe_stream_processor_startup_recovery_time',
    'Milliseconds that the last recovery has taken',
  );
  readonly #latency = this.histogram(
    'zeebe_stream_processor_latency',
    'Seconds between the arrival of a command and its processing',
  );
  readonly #duration = this.histogram(
    'zeebe_stream_processor_processing_duration',
    'Seconds that the processing of one command takes',
    LATENCY_BUCKETS,
    { recordType: 'COMMAND' },
  );
  readonly #batchDuration = this.histogram(
    'zeebe_stream_processor_batch_processing_duration',
    'Seconds that one command takes, including its follow-up commands',
    BATCH_DURATION_BUCKETS,
  );
  readonly #batchCommands = this.histogram(
    'zeebe_stream_processor_batch_processing_commands',
    'Commands of one batch, follow-up commands included',
    BATCH_COMMAND_BUCKETS,
  );
  readonly #appendLatency = this.histogram(
    'zeebe_log_appender_append_latency',
    'Seconds until the log has taken an append',
  );
  readonly #commitLatency = this.histogram(
    'zeebe_log_appender_commit_latency',
    'Seconds until an append is durable',
  );
  readonly #appendRecords = this.histogram(
    'zeebe_sequencer_batch_size',
    'Records of one append',
    APPEND_RECORD_BUCKETS,
  );
  readonly #appendKilobytes = this.histogram(
    'zeebe_sequencer_batch_length_bytes',
    'Kilobytes of one append',
    APPEND_KILOBYTE_BUCKETS,
  );
  readonly #postCommit = this.histogram(
    'zeebe_stream_processor_batch_processing_post_commit_tasks',
    'Seconds that the side effects of an append take',
    BATCH_DURATION_BUCKETS,
  );
  readonly #repetitions = this.counter(
    'zeebe_stream_processor_batch_processing_retry_total',
    'Number of batches that were retried because they grew too large',
  );
  readonly #replaySource = this.gauge(
    'zeebe_replay_last_source_position',
    'Position of the last command whose results were replayed at the start',
  );
  readonly #replayDuration = this.histogram(
    'zeebe_replay_event_batch_replay_duration',
    'Seconds that the replay of one append takes',
  );
  readonly #transitionLatency = this.gauge(
    'zeebe_leader_transition_latency',
    'Milliseconds until the partition accepted commands',
  );
  readonly #bootstrapTime = this.gauge(
    'atomix_partition_server_bootstrap_time',
    'Milliseconds until the partition accepted commands',
    RAFT_GROUP,
  );

  /**
   * Records the metrics of a finished recovery.
   * @param durationMs the time since the partition began to open
   */
  recovered({ replay, batchDurationsMs }: Recovered, durationMs: number): void {
    this.#repetitions.inc(NO_LABELS, 0);
    this.#replayed.inc(NO_LABELS, replay.replayedRecords);
    this.#replaySource.set(replay.lastProcessedPosition);
    for (const batchMs of batchDurationsMs) this.#replayDuration.observe(NO_LABELS, batchMs / 1_000);
    this.#recoveryTime.set(durationMs);
    this.#transitionLatency.set(durationMs);
    this.#bootstrapTime.set(durationMs);
  }

  /** Counts a turn whose batch, if it has one, the log has confirmed. */
  committed(result: TurnResult, { commitMs, postCommitMs }: CommitTiming): void {
    const { processed, timings } = result;
    this.#records.inc(['processed'], processed.length);
    this.#records.inc(['written'], result.recordCount);
    this.#records.inc(['skipped'], result.skippedCommands.length);
    if (result.recordCount === 0) return;
    if (result.repeatedBatches > 0) this.#repetitions.inc(NO_LABELS, result.repeatedBatches);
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
