/** Finds the message subscription that a command from the partition of its process instance names. */
import { keyToText, type ValueOf } from '@grevy/protocol';
import type { Processing } from '../../kernel/processing.js';

/**
 * Rejects the command if there is no such subscription.
 * @param action what the command was expected to do, as Zeebe words it
 */
export function findSubscription(
  processing: Processing,
  value: ValueOf<'MESSAGE_SUBSCRIPTION'>,
  action: string,
) {
  const { elementInstanceKey, messageName } = value;
  const subscription = processing.state.messageSubscriptions.find(elementInstanceKey, messageName);
  if (subscription === undefined)
    processing.reject(
      'NOT_FOUND',
      `Expected to ${action} for element with key '${keyToText(elementInstanceKey)}' ` +
        `and message name '${messageName}', but no such message subscription exists`,
    );
  return subscription;
}
