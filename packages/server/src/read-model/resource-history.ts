/** Lets a gateway select the history of a resource that a client deletes. */
import type { ResourceHistory, Runtime } from '@grevy/protocol';
import { type LogEnds, type ReadModel, resourceHistoryOf } from '@grevy/read-model';
import { SYSTEM_RUNTIME } from '@grevy/runtime';

/**
 * Returns the gateway's access to the history of resources, or undefined without a read model.
 * @param logEnds queries the leaders for their log positions
 */
export function gatewayResourceHistory(
  readModel: ReadModel | undefined,
  logEnds: () => Promise<LogEnds>,
  runtime: Runtime = SYSTEM_RUNTIME,
): ResourceHistory | undefined {
  return readModel && resourceHistoryOf(readModel, logEnds, runtime);
}
