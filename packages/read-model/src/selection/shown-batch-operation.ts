/**
 * Waits until the read model shows a new or changed batch operation for every partition (ADR 124). Each partition reports only
 * its own items. Until all have reported, the operation can look complete although it is not.
 */
import type { BatchOperation } from '@grevy/api';
import { FULL_ACCESS, type Runtime } from '@grevy/protocol';
import { BATCH_OPERATION_POLL_MS, SELECTION_WAIT_MS } from '../limits.js';
import type { ReadModel } from '../read-model.js';
import { ReadModelUnavailableError } from '../storage/open-database.js';

export type BatchOperationCheck = (operation: BatchOperation) => boolean;

/** The client request that has created or changed the batch operation, and now waits until the read model shows that. */
interface Waiter {
  readonly gone: boolean;
  /** Resolves when the read model shows the request's own commands. */
  reachedBy(readModel: ReadModel, timeoutMs: number): Promise<unknown>;
}

/** Returns a check of whether a batch operation has started with all `itemCount` items, or has failed. */
export function hasWholeSelection(itemCount: number): BatchOperationCheck {
  return ({ state, operationsTotalCount }) =>
    state === 'FAILED' || (state !== 'CREATED' && operationsTotalCount >= itemCount);
}

/** Waits until the read model shows the batch operation. Resolves to false if that takes too long. */
export async function showsBatchOperation(
  readModel: ReadModel,
  key: string,
  isShown: BatchOperationCheck,
  runtime: Runtime,
  waiter?: Waiter,
  timeoutMs = SELECTION_WAIT_MS,
): Promise<boolean> {
  const deadlineMs = runtime.monotonicMs() + timeoutMs;
  while (waiter?.gone !== true && runtime.monotonicMs() < deadlineMs) {
    try {
      await waiter?.reachedBy(readModel, deadlineMs - runtime.monotonicMs());
      const operation = await readModel.find('batch-operations', key, FULL_ACCESS);
      if (operation !== undefined && isShown(operation)) return true;
    } catch (error) {
      if (!(error instanceof ReadModelUnavailableError)) throw error;
    }
    await new Promise<void>((resolve) => runtime.after(BATCH_OPERATION_POLL_MS, resolve));
  }
  return false;
}
