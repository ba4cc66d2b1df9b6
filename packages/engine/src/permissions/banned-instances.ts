/** Rejects the commands of clients for a banned process instance, which allows only its cancellation (spec 10 §1.5.4). */
import { type Key, keyToText } from '@grevy/protocol';
import type { Processing } from '../kernel/processing.js';
import { Rejection } from '../kernel/rejection.js';
import { elementsChangedBy } from './suspended-instances.js';

/**
 * Rejects the current command if it changes a banned instance, and returns whether it did. Migrations and suspensions check this
 * themselves.
 */
export function rejectIfBanned(processing: Processing): boolean {
  const { state, command } = processing;
  if (state.bannedInstances.size === 0) return false;
  const changed =
    command.valueType === 'VARIABLE_DOCUMENT' && command.intent === 'UPDATE'
      ? [state.elementInstances.get(command.value.scopeKey)?.value]
      : elementsChangedBy(state, command);
  const banned = changed.find((element) => element && state.isBanned(element.processInstanceKey));
  if (banned !== undefined) processing.rejectWith(bannedRejection(banned.processInstanceKey));
  return banned !== undefined;
}

export function bannedRejection(processInstanceKey: Key): Rejection {
  return new Rejection(
    'INVALID_STATE',
    `Expected process instance with key '${keyToText(processInstanceKey)}' to be active, but it is banned. It can only be canceled`,
  );
}
