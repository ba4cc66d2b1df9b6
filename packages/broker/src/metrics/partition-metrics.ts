/** The metrics of one partition, which are collected on the partition's thread (spec 15 §12.1, §12.2). */
import type { PartitionStatus } from '@grevy/management';
import type { AnyRecord } from '@grevy/protocol';
import { Registry } from '@prometheus-io/client';
import type { LoopStatus } from '../partition/loop-status.js';
import type { CheckpointTaken, CommitTiming } from '../partition/partition-listener.js';
import type { Recovered } from '../partition/recovery.js';
import type { TurnResult } from '../core/turn.js';
import { CheckpointMetrics } from './checkpoint-metrics.js';
import { EventCounters } from './event-counters.js';
import { ExecutionTimes } from './execution-times.js';
import { LogMetrics } from './log-metrics.js';
import { registerLoopMetrics } from './loop-metrics.js';
import { DEFAULT_ORGANIZATION_ID, type MetricsSettings } from './metrics-settings.js';
import { ProcessingMetrics } from './processing-metrics.js';
import { registerStatusMetrics } from './status-metrics.js';

export class PartitionMetrics {
  readonly registry = new Registry();
  readonly log: LogMetrics;
  readonly #partition: string;
  readonly #processing: ProcessingMetrics;
  readonly #checkpoints: CheckpointMetrics;
  readonly #events: EventCounters;
  readonly #executionTimes: ExecutionTimes | undefined;

  constructor(
    partitionId: number,
    { measuresExecutionTimes = false, organizationId = DEFAULT_ORGANIZATION_ID }: MetricsSettings = {},
  ) {
    this.#partition = String(partitionId);
    this.log = new LogMetrics(this.registry, this.#partition);
    this.#processing = new ProcessingMetrics(this.registry, this.#partition);
    this.#checkpoints = new CheckpointMetrics(this.registry, this.#partition);
    this.#events = new EventCounters(this.registry, this.#partition, organizationId);
    this.#executionTimes = measuresExecutionTimes
      ? new ExecutionTimes(this.registry, this.#partition)
      : undefined;
  }

  /** Registers the metrics that are read from the status of the partition and its loop. Call this only once. */
  observeStatus(status: () => PartitionStatus, loop: () => LoopStatus): void {
    registerStatusMetrics(this.registry, this.#partition, status);
    registerLoopMetrics(this.registry, this.#partition, loop);
  }

  /** Registers the metric for the number of the log's segment files. Call this only once. */
  observeSegments(count: () => number): void {
    this.log.observeSegments(count);
  }

  /** Registers the metric for the size of the newest checkpoint in bytes. Call this only once. */
  observeCheckpoint(sizeBytes: () => number): void {
    this.#checkpoints.observeSize(sizeBytes);
  }

  /**
   * Records the metrics of a finished recovery.
   * @param durationMs the time since the partition began to open
   */
  recovered(recovered: Recovered, durationMs: number): void {
    this.#processing.recovered(recovered, durationMs);
  }

  countEvent(event: AnyRecord): void {
    this.#events.count(event);
    this.#executionTimes?.count(event);
  }

  /** Counts a batch that the log has confirmed. */
  committed(result: TurnResult, timing: CommitTiming): void {
    this.#processing.committed(result, timing);
    if (result.recordCount > 0) this.log.committed(result);
    for (const task of result.postCommitTasks) this.#events.countTask(task);
  }

  checkpointTaken(taken: CheckpointTaken): void {
    this.#checkpoints.taken(taken);
  }
}
