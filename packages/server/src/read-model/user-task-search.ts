/** Lets clients in the same process find user tasks in the read model. */
import type { UserTaskSearch } from '@grevy/gateway';
import type { LogEnds, ReadModel } from '@grevy/read-model';
import { USER_TASK_SEARCH_CATCH_UP_MS } from '../limits.js';
import { gatewayErrorOf } from './gateway-error.js';

/**
 * Returns the in-process search for user tasks, or undefined without a read model.
 * @param ledPartitions queries the leaders for their log positions
 */
export function userTaskSearch(
  readModel: ReadModel | undefined,
  ledPartitions: () => Promise<LogEnds['partitions']>,
): UserTaskSearch | undefined {
  if (readModel === undefined) return undefined;
  return async (request, access) => {
    try {
      const waits = (await ledPartitions()).map(({ partitionId, position }) =>
        readModel.reached(partitionId, position, USER_TASK_SEARCH_CATCH_UP_MS),
      );
      await Promise.all(waits);
      const { items, ...page } = await readModel.search('user-tasks', request, access);
      return { items, page };
    } catch (error) {
      throw gatewayErrorOf(error);
    }
  };
}
