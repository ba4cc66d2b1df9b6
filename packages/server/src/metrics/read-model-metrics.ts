/** How far the read model is behind the log. */
import type { Broker } from '@grevy/broker';
import type { Progress } from '@grevy/read-model';
import { Gauge } from '@prometheus-io/client';

/** Provides the progress of this broker's read models. */
interface ShownHistory {
  progress(): Promise<readonly Progress[]>;
}

type Partition = Broker['partitions'][number];

export function registerReadModelMetrics(broker: Broker, readModel: ShownHistory, now: () => number): void {
  const gauge = (
    name: string,
    help: string,
    read: (partition: Partition, progress: Progress | undefined) => number,
  ): void => {
    new Gauge({
      name,
      help,
      labelNames: ['partition'],
      registers: [broker.metrics.registry],
      async collect() {
        // A failing read model must not fail the other metrics.
        const all = await readModel.progress().catch(() => undefined);
        if (all === undefined) return;
        this.reset();
        for (const partition of broker.partitions) {
          const progress = all.find(({ partitionId }) => partitionId === partition.partitionId);
          this.set({ partition: String(partition.partitionId) }, read(partition, progress));
        }
      },
    });
  };
  gauge(
    'grevy_read_model_lag_records',
    'Number of confirmed records that searches do not show yet',
    recordsBehind,
  );
  // For each partition, the last time at which the read model was up to date. The lag is measured from then. The age of the
  // newest projected record alone would also count the time in which the partition was idle.
  const upToDateAtMs = new Map<number, number>();
  gauge(
    'grevy_read_model_lag_seconds',
    'Age of the state that searches show, 0 when they show all records',
    (partition, progress) => {
      const { partitionId } = partition;
      const nowMs = now();
      const recordTimeMs = progress?.recordTimeMs ?? 0;
      const hasNoTime = recordTimeMs <= 0 && !upToDateAtMs.has(partitionId);
      if (hasNoTime || recordsBehind(partition, progress) === 0) upToDateAtMs.set(partitionId, nowMs);
      return Math.max(0, nowMs - Math.max(recordTimeMs, upToDateAtMs.get(partitionId) ?? 0)) / 1_000;
    },
  );
}

function recordsBehind({ status }: Partition, progress: Progress | undefined): number {
  return Math.max(0, status.confirmedPosition - (progress?.position ?? 0));
}
