/** Lets a gateway select the history of a resource that a client deletes. */
import type { Bus, ResourceHistory, Runtime } from '@grevy/protocol';
import { type LogEnds, type ReadModel, resourceHistoryOf } from '@grevy/read-model';
import { SYSTEM_RUNTIME } from '@grevy/runtime';

/**
 * Returns the gateway's access to the history of resources, or undefined without a read model.
 * @param ledPartitions queries the leaders for their log positions
 */
export function gatewayResourceHistory(
  readModel: ReadModel | undefined,
  bus: Bus,
  ledPartitions: () => Promise<LogEnds['partitions']>,
  runtime: Runtime = SYSTEM_RUNTIME,
): ResourceHistory | undefined {
  if (readModel === undefined) return undefined;
  const logEnds = async (): Promise<LogEnds> => ({
    partitions: await ledPartitions(),
    partitionCount: bus.topology()?.partitionsCount ?? 1,
  });
  return resourceHistoryOf(readModel, logEnds, runtime);
}
