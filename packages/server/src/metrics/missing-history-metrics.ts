/** Whether the history of this broker's partitions is incomplete, and for which period. */
import type { Broker } from '@grevy/broker';
import type { MissingHistory } from '@grevy/read-model';
import type { ServerReadModel } from '../read-model/server-read-model.js';
import { registerScrapedMetrics, type Sample, type ScrapedMetric } from './scraped-metrics.js';

interface Source {
  readonly partitionIds: readonly number[];
  readonly missing: readonly MissingHistory[];
}

const METRICS: readonly ScrapedMetric<Source>[] = [
  {
    name: 'grevy_history_incomplete',
    help: '1 for each period that the history lacks, until it is restored, has expired or its loss is accepted; otherwise 0',
    labelNames: ['partition', 'from', 'until'],
    read: ({ partitionIds, missing }) => partitionIds.flatMap((partition) => samplesOf(partition, missing)),
  },
];

export function registerMissingHistoryMetrics(
  broker: Broker,
  readModel: Pick<ServerReadModel, 'missingHistory'>,
): void {
  const load = (): Source => ({
    partitionIds: broker.partitions.map(({ partitionId }) => partitionId),
    missing: readModel.missingHistory(),
  });
  registerScrapedMetrics(broker.metrics.registry, load, METRICS);
}

function samplesOf(partition: number, missing: readonly MissingHistory[]): readonly Sample[] {
  const periods = missing.filter(({ partitionId }) => partitionId === partition);
  if (periods.length === 0) return [[{ partition, from: '', until: '' }, 0]];
  return periods.map(({ from, until }) => [{ partition, from: from ?? 'the beginning', until }, 1]);
}
