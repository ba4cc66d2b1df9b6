/**
 * Detects requests that were sent to the wrong partition after partitions have been added (ADR 165). They come from a gateway
 * that does not know the new routing, and would be processed without an error but with a wrong result.
 */
import { isReadyPartition, type DueCommand, type Engine } from '@grevy/engine';
import { routingKeyOfStart, subscriptionPartition, type CommandOutcome } from '@grevy/protocol';

type Failure = Extract<CommandOutcome, { readonly kind: 'failed' }>;

/** Returns the failure for a misrouted command, or undefined if the command belongs to this partition. */
export function misrouted(engine: Engine, command: DueCommand): Failure | undefined {
  const { partitionId, partitionCount } = engine.environment;
  const hashed = hashedKeyOf(command);
  const owner = hashed === undefined ? partitionId : subscriptionPartition(hashed, partitionCount);
  if (owner !== partitionId) {
    const message =
      `Partition ${partitionId} has got a request that belongs to partition ${owner}. ` +
      'The gateway does not know that partitions were added.';
    return { kind: 'failed', code: 'INTERNAL_ERROR', message };
  }
  // Job activations and job recoveries are allowed on a partition that is still being added: they are sent to all partitions, and
  // simply find no job there.
  if (isReadyPartition(engine) || ['JOB_BATCH', 'JOB_RECOVERY'].includes(command.valueType)) return undefined;
  return { kind: 'failed', code: 'NOT_SENT', message: `Partition ${partitionId} is still being added` };
}

function hashedKeyOf({ valueType, value }: DueCommand): string | undefined {
  if (valueType === 'MESSAGE' || valueType === 'MESSAGE_CORRELATION') return value.correlationKey;
  return valueType === 'PROCESS_INSTANCE_CREATION' ? routingKeyOfStart(value) : undefined;
}
