/** Checks in the broker's status whether the exporters that write a read model are making progress. */
import type { Broker } from '@grevy/broker';
import { exporterProblem } from '@grevy/management';

/** Returns the reason why the read model is not being written, or undefined if its exporters make progress. */
export function writeFailure(partitions: Broker['partitions'], exporterId: string): string | undefined {
  for (const { partitionId, status } of partitions) {
    const exporter = status.exporting.exporters.find(({ id }) => id === exporterId);
    const problem = exporter && exporterProblem(exporter, status.exporting);
    if (problem !== undefined) return `The read model of partition ${partitionId} is out of date: ${problem}`;
  }
  return undefined;
}
