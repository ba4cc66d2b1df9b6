/**
 * Message subscriptions that wait for the partition on the other side (spec 12 §12.6). What was sent may have got lost,
 * so it is sent again, as long as there is no answer.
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

/** A subscription without an answer, and the command to repeat. */
export interface PendingSubscription {
  readonly subscriptionKey: Key;
  /** The partition that has to process the command; it may be the own one. */
  readonly partitionId: number;
  readonly command: DueCommand;
}

/**
 * Subscriptions that are opening or closing, then those that correlate, then those whose opening is doubted. Queued messages,
 * catch-ups and claims on business ids wait for answers too (ADR 106). The state may change between two steps.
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
