/**
 * Counts the damaged files that were moved aside. A repair may end before the next scrape, but the operator still has to learn of
 * the faulty disk.
 */
import { partitionRoot, type Broker } from '@grevy/broker';
import { readdir } from 'node:fs/promises';
import { readModelDirectory } from '../read-model/start-read-model.js';
import { registerScrapedMetrics, resultInTime } from './scraped-metrics.js';

/** Matches `state.damaged` and `read-model.db.damaged-<time>`, but not the latter's write-ahead log. */
const QUARANTINED = /\.damaged(-.*Z)?$/;

export function registerQuarantineMetrics(broker: Broker, dataDirectory: string): void {
  const count = async (): Promise<number> => {
    const directories = broker.partitions
      .flatMap(({ partitionId }) => [
        partitionRoot(dataDirectory, partitionId),
        readModelDirectory(dataDirectory, partitionId),
      ])
      .concat(readModelDirectory(dataDirectory));
    const names = await Promise.all(directories.map((directory) => readdir(directory).catch(() => [])));
    return names.flat().filter((name) => QUARANTINED.test(name)).length;
  };
  registerScrapedMetrics<number>(broker.metrics.registry, () => resultInTime(count()), [
    {
      name: 'grevy_storage_quarantined_files',
      help: 'Number of damaged checkpoints and read models that were replaced and are still kept',
      read: (files) => files,
    },
  ]);
}
