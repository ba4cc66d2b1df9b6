/** The metrics of checkpoints, under the names that Zeebe uses for snapshots (spec 15 §12.2). */
import type { CheckpointTaken } from '../partition/partition-listener.js';
import { CollectedMetrics, FILE_MEGABYTE_BUCKETS } from '@grevy/management';
import { MetricGroup, NO_LABELS } from './metric-group.js';

const BYTES_PER_MEGABYTE = 1024 * 1024;

export class CheckpointMetrics extends MetricGroup {
  readonly #count = this.counter(
    'zeebe_snapshot_count_total',
    'Number of checkpoints of the state that were committed',
  );
  readonly #duration = this.histogram('zeebe_snapshot_duration', 'Seconds that a checkpoint takes');
  readonly #persistDuration = this.histogram(
    'zeebe_snapshot_persist_duration',
    'Seconds until a written checkpoint is on the disk as a whole',
  );
  readonly #fileSize = this.histogram(
    'zeebe_snapshot_file_size_megabytes',
    'Size of the file with the checkpoint, after each of them',
    FILE_MEGABYTE_BUCKETS,
  );

  observeSize(sizeBytes: () => number): void {
    const metrics = new CollectedMetrics(this.registry, sizeBytes, { partition: this.partition });
    metrics.gauge('zeebe_snapshot_size_bytes', 'Size of the file with the newest checkpoint', (size) => size);
    metrics.gauge('zeebe_snapshot_chunks_count', 'Files of the newest checkpoint', (size) =>
      size > 0 ? 1 : 0,
    );
  }

  taken({ durationMs, persistMs, sizeBytes }: CheckpointTaken): void {
    this.#count.inc(NO_LABELS);
    this.#duration.observe(NO_LABELS, durationMs / 1_000);
    this.#persistDuration.observe(NO_LABELS, persistMs / 1_000);
    this.#fileSize.observe(NO_LABELS, sizeBytes / BYTES_PER_MEGABYTE);
  }
}
