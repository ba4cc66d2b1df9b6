/**
 * GLOBAL_LISTENER CREATE, UPDATE and DELETE (spec 31 §6). Clients send them to the partition that also takes deployments,
 * which distributes them.
 */
import type { CommandIntentOf, GlobalListenerValue, RejectionType } from '@grevy/protocol';
import {
  acknowledgeDistribution,
  distribute,
  isDistributed,
} from '../../behaviours/partitions/command-distribution.js';
import { MAX_GLOBAL_LISTENERS } from '../../limits.js';
import type { GlobalListeners } from '../../state/global-listeners.js';
import type { CommandHandler } from '../handler.js';

type Change = CommandIntentOf<'GLOBAL_LISTENER'>;

const EVENTS = { CREATE: 'CREATED', UPDATE: 'UPDATED', DELETE: 'DELETED' } as const;

export function changeGlobalListener(change: Change): CommandHandler<'GLOBAL_LISTENER'> {
  const event = EVENTS[change];
  return {
    process(processing, command) {
      const { value } = command;
      const { globalListeners } = processing.state;
      if (isDistributed(processing, command)) {
        // Partition 1 resends a change if the acknowledgement is late. The duplicate is rejected, so that it does not undo later
        // changes.
        if (globalListeners.hasApplied(command.key)) {
          processing.reject(
            'ALREADY_EXISTS',
            `The change of the global listener '${value.id}' has been applied before`,
          );
        } else {
          processing.event('GLOBAL_LISTENER', event, command.key, value);
        }
        acknowledgeDistribution(processing, command);
        return;
      }
      const violation = violationOf(globalListeners, change, value);
      if (violation !== undefined) {
        const [type, reason] = violation;
        processing.rejectAndRespond(
          type,
          `Expected to ${change.toLowerCase()} the global listener '${value.id}', but ${reason}`,
        );
        return;
      }
      const key = processing.newEvent('GLOBAL_LISTENER', event, value);
      processing.respond('GLOBAL_LISTENER', event, key, value);
      distribute(processing, key, {
        valueType: 'GLOBAL_LISTENER',
        intent: change,
        commandValue: { type: 'GLOBAL_LISTENER', value },
      });
    },
  };
}

function violationOf(
  listeners: GlobalListeners,
  change: Change,
  { id }: GlobalListenerValue,
): readonly [RejectionType, string] | undefined {
  const existing = listeners.get(id);
  if (change === 'CREATE') {
    if (existing !== undefined) return ['ALREADY_EXISTS', 'it already exists'];
    const isFull = listeners.all.length >= MAX_GLOBAL_LISTENERS;
    return isFull
      ? ['INVALID_STATE', `the limit of ${MAX_GLOBAL_LISTENERS} global listeners is reached`]
      : undefined;
  }
  if (existing === undefined) return ['NOT_FOUND', 'it does not exist'];
  return existing.source === 'API'
    ? undefined
    : ['INVALID_STATE', "it comes from the brokers' configuration. Change it there"];
}
