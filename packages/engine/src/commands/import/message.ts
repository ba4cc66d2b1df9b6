/**
 * IMPORT MESSAGE: imports a buffered message, or the correlation key lock of a message start event. The command goes to the
 * partition of the correlation key, and correlates nothing.
 */
import { entriesOfItems, entryDifferences, entryName, NO_KEY, type MessageEntry } from '@grevy/protocol';
import { checkMessage } from '../../import/validation/check-message.js';
import type { EngineState } from '../../state/engine-state.js';
import { answer, conflictingContent, contentHandler, importValue, rejectImport } from './steps.js';

export const importMessage = contentHandler((processing, value, hash) => {
  const [entry] = entriesOfItems(value.messages);
  if (entry === undefined || value.messages.length > 1)
    return rejectImport(processing, 'Expected exactly one message');
  const isSame = isSameAsImported(processing.state, entry, hash);
  if (isSame === true) return answer(processing, 'REPEATED');
  const findings =
    isSame === false ? [conflictingContent(entryName(entry))] : checkMessage(processing, entry).all;
  if (findings.length > 0) return answer(processing, 'REJECTED', { findings });

  const key = entry.type === 'START_LOCK' ? NO_KEY : entry.value.key;
  processing.event('IMPORT', 'MESSAGE_IMPORTED', key, importValue.create({ messages: value.messages, hash }));
  processing.respond('IMPORT', 'MESSAGE_IMPORTED', key, importValue.create({}));
});

/**
 * Whether the entry equals the one that was already imported under the same key; undefined if there is no such entry. A buffered
 * message is compared by its stored hash. The correlation key lock of a message start event has no stored hash, so it is compared
 * field by field with the lock in the state.
 */
function isSameAsImported(state: EngineState, entry: MessageEntry, hash: string): boolean | undefined {
  if (entry.type === 'BUFFERED_MESSAGE')
    return state.imports.receipts.get(entry.value.key)?.hashes.includes(hash);
  const lock = state.messageStartEventSubscriptions.locks.get(entry.value.processInstanceKey);
  return lock && entryDifferences([entry], [{ type: 'START_LOCK', value: lock }]).length === 0;
}
