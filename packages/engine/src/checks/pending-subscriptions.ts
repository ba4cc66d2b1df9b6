/**
 * Finds the message subscriptions that wait for a reply from their other partition (spec 12 §12.6). Their commands may have been
 * lost, so they are resent until the reply arrives.
 */
import { NO_KEY, type Key } from '@grevy/protocol';
import { pendingClaimCommands } from '../behaviours/instances/business-id-claims.js';
import { nextCommandOfCatchUp } from '../behaviours/instances/catch-up.js';
import {
  closeCommand,
  correlateCommand,
  openCommand,
  openedAcknowledgement,
} from '../behaviours/messages/message-protocol.js';
import { nextCommandOfQueue } from '../behaviours/messages/message-queue.js';
import type { AddressedCommand } from '../delivery/addressed-command.js';
import type { EngineState } from '../state/engine-state.js';
import type { DueCommand } from './due-command.js';

/** A subscription that still waits for a reply, and the command to resend. */
export interface PendingSubscription {
  readonly subscriptionKey: Key;
  /** The partition that has to process the command, which may be this partition. */
  readonly partitionId: number;
  readonly command: DueCommand;
}

/**
 * Yields the commands between partitions that have not been acknowledged and must be resent. They concern message subscriptions,
 * message queues, the resumption of suspended instances and the claims on business IDs, in that order (ADR 106). The caller may
 * change the state between two yields.
 */
export function* pendingSubscriptions(state: EngineState): Generator<PendingSubscription, void, undefined> {
  for (const { key, state: subscriptionState, value } of state.processMessageSubscriptions.pending()) {
    yield pending(key, subscriptionState === 'CLOSING' ? closeCommand(value) : openCommand(value, state));
  }
  for (const { key, value } of state.messageSubscriptions.correlating()) {
    yield pending(key, correlateCommand(value, state));
  }
  for (const { key, value } of state.messageSubscriptions.doubted()) {
    yield pending(key, openedAcknowledgement(value, state.partitionId));
  }
  for (const head of state.messageQueues.heads())
    yield pending(head.messageKey, nextCommandOfQueue(state, head));
  for (const [, catchUp] of [...state.catchUps.table.entries()])
    yield pending(catchUp.rootKey, nextCommandOfCatchUp(state, catchUp));
  for (const command of pendingClaimCommands(state)) yield pending(command.value.processInstanceKey, command);
}

function pending(subscriptionKey: Key, { partitionId, ...command }: AddressedCommand): PendingSubscription {
  return { subscriptionKey, partitionId, command: { ...command, key: NO_KEY } };
}
