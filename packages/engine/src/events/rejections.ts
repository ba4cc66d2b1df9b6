/**
 * Remembers when a command to delete a message subscription was rejected because the subscription did not exist yet. This is kept
 * only in memory, and changes no table (state/ended-subscriptions.ts).
 */
import type { AnyRecord } from '@grevy/protocol';
import type { EngineState } from '../state/engine-state.js';

/**
 * Remembers a rejected deletion of a message subscription, in memory only. Call it for every rejection record, both when it is
 * written and when it is replayed.
 */
export function rememberRejection(
  { messageSubscriptions }: EngineState,
  { valueType, intent, value }: AnyRecord,
): void {
  // A DELETE command is rejected if the subscription does not exist. The command that opens the subscription may still arrive
  // later, so the state remembers that the subscription has already ended.
  if (valueType === 'MESSAGE_SUBSCRIPTION' && intent === 'DELETE')
    messageSubscriptions.ended.endUnopened(value.elementInstanceKey, value.messageName);
}
