/** Whether the read models of a broker work: they are written by its exporters, and read by threads of their own. */
import type { Broker } from '@grevy/broker';
import { exporterProblem } from '@grevy/operations';
import type { StartedReadModel } from '@grevy/read-model';

export interface ReadModelHealth {
  /** Why one of them cannot be written or read at present; undefined while all work. */
  failure(): string | undefined;
  /** From now on, a read model rejects queries while one of its exporters in this broker gets no further. */
  watch(broker: Pick<Broker, 'partitions'>): void;
}

export function healthOf(readModels: readonly StartedReadModel[]): ReadModelHealth {
  return {
    failure: () => readModels.map((each) => each.failure()).find((failure) => failure !== undefined),
    watch(broker) {
      for (const each of readModels) each.watchWriting(() => writeFailure(broker, each.exporter.id));
    },
  };
}

function writeFailure({ partitions }: Pick<Broker, 'partitions'>, exporterId: string): string | undefined {
  for (const { partitionId, status } of partitions) {
    const exporter = status.exporting.exporters.find(({ id }) => id === exporterId);
    const problem = exporter && exporterProblem(exporter, status.exporting);
    if (problem !== undefined) return `The read model of partition ${partitionId} is out of date: ${problem}`;
  }
  return undefined;
}
