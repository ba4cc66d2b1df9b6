/**
 * Finds the commands that are due for batch operations (ADR 124): EXECUTE for running operations, and a failure for an operation
 * whose list of items the gateway never finished sending.
 */
import { VALUE_TYPES, type Key } from '@grevy/protocol';
import type { EngineState } from '../state/engine-state.js';
import type { DueCommand } from './due-command.js';

/**
 * Returns at most `limit` EXECUTE commands, shared among the running operations so that a small one does not wait for a large
 * one.
 */
export function batchOperationSteps({ batchOperations }: EngineState, limit: number): readonly DueCommand[] {
  const running = [];
  for (const operation of batchOperations.withDuty('execute')) {
    if (running.push(operation) === limit) break;
  }
  const share = Math.floor(limit / running.length);
  return running.flatMap(({ value: { batchOperationKey }, openItems }) => {
    const step: DueCommand = {
      valueType: 'BATCH_OPERATION_EXECUTION',
      intent: 'EXECUTE',
      key: batchOperationKey,
      value: VALUE_TYPES.BATCH_OPERATION_EXECUTION.value.create({ batchOperationKey }),
    };
    // An operation without open items gets one last EXECUTE command, which completes the operation on this partition. That
    // command is written only after the last items have been executed, so the completion follows their effects in the log.
    return Array.from({ length: Math.max(1, Math.min(share, openItems)) }, () => step);
  });
}

export function failAbandonedSelection(batchOperationKey: Key): DueCommand {
  const errorMessage =
    'The gateway stopped before it had logged the whole selection. No item was changed: send the request again.';
  return {
    valueType: 'BATCH_OPERATION_LIFECYCLE_MANAGEMENT',
    intent: 'FAIL',
    key: batchOperationKey,
    value: VALUE_TYPES.BATCH_OPERATION_LIFECYCLE_MANAGEMENT.value.create({ batchOperationKey, errorMessage }),
  };
}
