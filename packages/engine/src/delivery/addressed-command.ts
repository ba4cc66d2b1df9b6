/** Sends an engine command to a given partition, which may be the sender's own partition. */
import { type CommandIntentOf, NO_KEY, type ValueOf } from '@grevy/protocol';
import { DEFAULT_AUTHORIZED_TENANTS, type Processing } from '../kernel/processing.js';

type AddressedType =
  | 'MESSAGE_SUBSCRIPTION'
  | 'PROCESS_MESSAGE_SUBSCRIPTION'
  | 'MESSAGE_QUEUE'
  | 'JOB_PERMIT'
  | 'CATCH_UP'
  | 'BUSINESS_ID_CLAIM';

export type AddressedCommand<Type extends AddressedType = AddressedType> = {
  [V in Type]: {
    readonly partitionId: number;
    readonly valueType: V;
    readonly intent: CommandIntentOf<V>;
    readonly value: ValueOf<V>;
  };
}[Type];

/**
 * Sends a command to any partition, including this one. It is processed after this batch and after all earlier sent commands (ADR
 * 106).
 */
export function sendAfterBatch(processing: Processing, command: AddressedCommand): void {
  if (command.partitionId === processing.environment.partitionId)
    return processing.followUpInNextBatch(command.valueType, command.intent, NO_KEY, command.value);
  const request = { ...command, key: NO_KEY, authorizedTenants: DEFAULT_AUTHORIZED_TENANTS };
  processing.afterCommit({ kind: 'send-command', command: request });
}
