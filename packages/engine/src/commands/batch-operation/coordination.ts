/**
 * Coordinates the partitions of a batch operation (ADR 124). Clients talk to the coordinator, which is the partition of the
 * operation's key. The commands that it forwards reach the other partitions exactly once and in order.
 */
import {
  DEFAULT_TENANT_ID,
  keyToText,
  NO_KEY,
  partitionOfKey,
  type CommandRequest,
  type Key,
} from '@grevy/protocol';
import type { Processing } from '../../kernel/processing.js';
import type { BatchOperation } from '../../state/batch-operations.js';

type Command = Pick<CommandRequest, 'valueType' | 'intent' | 'value'>;

export function isCoordinator({ environment }: Processing, batchOperationKey: Key): boolean {
  return partitionOfKey(batchOperationKey) === environment.partitionId;
}

/** Sends a command to another partition. The command has no key, which distinguishes it from a client's command. */
export function sendTo(
  processing: Processing,
  partitionId: number,
  { valueType, intent, value }: Command,
): void {
  const command = {
    partitionId,
    valueType,
    intent,
    key: NO_KEY,
    value,
    authorizedTenants: [DEFAULT_TENANT_ID],
  };
  processing.afterCommit({ kind: 'send-command', command });
}

/**
 * Returns the number of partitions that take part in a batch operation. Partitions that were added after the operation began do
 * not take part, because they have no instance from before the operation.
 */
export function partitionCountOf({ environment }: Processing, operation: BatchOperation): number {
  return Math.max(environment.partitionCount, operation.partitionCount);
}

export function sendToOtherPartitions(
  processing: Processing,
  operation: BatchOperation,
  command: Command,
): void {
  const own = processing.environment.partitionId;
  const partitionCount = partitionCountOf(processing, operation);
  for (let partitionId = 1; partitionId <= partitionCount; partitionId += 1) {
    if (partitionId !== own) sendTo(processing, partitionId, command);
  }
}

/**
 * Returns the operation if it has not ended on this partition, and otherwise rejects the command.
 * @param verb as in `Expected to <verb> the batch operation`
 */
export function operationFor(processing: Processing, key: Key, verb: string): BatchOperation | undefined {
  const operation = processing.state.batchOperations.get(key);
  if (operation !== undefined) return operation;
  rejectMissing(processing, key, verb);
  return undefined;
}

export function rejectMissing(processing: Processing, key: Key, verb: string): void {
  processing.rejectAndRespond('NOT_FOUND', `${expectation(verb, key)}, but it has ended or does not exist`);
}

export function rejectInState(processing: Processing, { value, state }: BatchOperation, verb: string): void {
  processing.rejectAndRespond(
    'INVALID_STATE',
    `${expectation(verb, value.batchOperationKey)}, but it is ${state}`,
  );
}

function expectation(verb: string, key: Key): string {
  return `Expected to ${verb} the batch operation with key '${keyToText(key)}'`;
}
