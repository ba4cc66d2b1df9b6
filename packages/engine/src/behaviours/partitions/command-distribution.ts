/**
 * Distributes a command to other partitions, and recognises one that another partition has distributed
 * (spec 12 §12.12, spec 14 §4).
 */
import {
  type AnyRecord,
  type CommandIntentOf,
  type CommandRequest,
  DEFAULT_TENANT_ID,
  DISTRIBUTED_VALUE_TYPES,
  type DistributedValueType,
  EMPTY_COMMAND_VALUE,
  type Key,
  NO_KEY,
  partitionOfKey,
  VALUE_TYPES,
  type ValueOf,
} from '@grevy/protocol';
import type { Processing } from '../../kernel/processing.js';
import type { PendingDistribution } from '../../state/pending-distribution.js';
import { currentPartitionCount } from './partitions.js';

const DISTRIBUTABLE: ReadonlySet<string> = new Set(DISTRIBUTED_VALUE_TYPES);

type Distribution = ValueOf<'COMMAND_DISTRIBUTION'>;

/** A command that can be distributed, with its whole value. */
export type DistributedCommand = Pick<Distribution, 'valueType' | 'intent'> & {
  readonly commandValue: NonNullable<Distribution['commandValue']>;
};

/** Whether another partition has distributed this command. Such a command has a key that the other partition generated. */
export function isDistributed(processing: Processing, command: AnyRecord): boolean {
  return command.key !== NO_KEY && partitionOfKey(command.key) !== processing.environment.partitionId;
}

/**
 * Writes STARTED, and DISTRIBUTING for each target partition. The commands are sent after the commit.
 * @param targets partition ids in ascending order; by default all other partitions
 */
export function distribute(
  processing: Processing,
  key: Key,
  command: DistributedCommand,
  targets: readonly number[] = otherPartitions(processing),
): void {
  if (targets.length === 0) return;
  const { partitionId } = processing.environment;
  processing.event('COMMAND_DISTRIBUTION', 'STARTED', key, { ...command, partitionId });
  for (const target of targets) {
    const { valueType, intent } = command;
    processing.event('COMMAND_DISTRIBUTION', 'DISTRIBUTING', key, {
      partitionId: target,
      valueType,
      intent,
      commandValue: EMPTY_COMMAND_VALUE,
    });
    processing.afterCommit({ kind: 'send-command', command: distributedRequest(key, command, target) });
  }
}

export function otherPartitions(processing: Processing): readonly number[] {
  const all = Array.from({ length: currentPartitionCount(processing) }, (_, index) => index + 1);
  return all.filter((other) => other !== processing.environment.partitionId);
}

function isDistributable(valueType: string): valueType is DistributedValueType {
  return DISTRIBUTABLE.has(valueType);
}

/** Returns a function that distributes the steps of an operation on all partitions, each with a new value of the given fields. */
export function stepDistributor<V extends 'IMPORT' | 'PURGE' | 'SCALE'>(valueType: V) {
  return (
    processing: Processing,
    intent: CommandIntentOf<V>,
    key: Key,
    fields: Partial<ValueOf<V>>,
    targets?: readonly number[],
  ): void => {
    const commandValue = { type: valueType, value: VALUE_TYPES[valueType].value.create(fields) };
    // The cast is safe, because the value was created by the description of its own type.
    distribute(processing, key, { valueType, intent, commandValue } as DistributedCommand, targets);
  };
}

/** Acknowledges a distributed command to the partition that sent it. The acknowledgement is sent after the commit. */
export function acknowledgeDistribution(
  processing: Processing,
  { key, valueType, intent }: Pick<AnyRecord, 'key' | 'valueType' | 'intent'>,
): void {
  if (!isDistributable(valueType)) return;
  processing.afterCommit({
    kind: 'send-command',
    command: {
      partitionId: partitionOfKey(key),
      valueType: 'COMMAND_DISTRIBUTION',
      intent: 'ACKNOWLEDGE',
      key,
      value: {
        partitionId: processing.environment.partitionId,
        valueType,
        intent,
        commandValue: EMPTY_COMMAND_VALUE,
      },
      authorizedTenants: [DEFAULT_TENANT_ID],
    } satisfies CommandRequest<'COMMAND_DISTRIBUTION'>,
  });
}

/** Builds the request that sends a distributed command to one partition, for the first attempt and for retries. */
export function distributedRequest(
  key: Key,
  { valueType, intent, commandValue }: DistributedCommand | PendingDistribution['started'],
  partitionId: number,
): CommandRequest {
  const value = commandValue?.value;
  return {
    partitionId,
    valueType,
    intent,
    key,
    value,
    authorizedTenants: [DEFAULT_TENANT_ID],
  } as CommandRequest;
}
