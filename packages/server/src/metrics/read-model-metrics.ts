/** How far the read model is behind the log. */
import type { Broker } from '@grevy/broker';
import type { Progress } from '@grevy/read-model';
import { Gauge } from 'prom-client';

/** How far the read models of this broker are. */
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
        // A read model that fails must not take the other metrics with it.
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
  gauge(
    'grevy_read_model_lag_seconds',
    'Age of the newest record that searches show, 0 when they show all',
    (partition, progress) =>
      recordsBehind(partition, progress) === 0 || progress === undefined
        ? 0
        : Math.max(0, now() - progress.recordTimeMs) / 1_000,
  );
}

function recordsBehind({ status }: Partition, progress: Progress | undefined): number {
  return Math.max(0, status.confirmedPosition - (progress?.position ?? 0));
}
