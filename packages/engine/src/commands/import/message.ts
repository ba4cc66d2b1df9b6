/** IMPORT MESSAGE: a buffered message or a start lock, on the partition of its correlation key. Nothing is correlated. */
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
 * Whether the entry equals the one that was already imported under its key, or undefined if none was. A buffered message is
 * compared by the hash that was stored under its key. A start lock has no such hash, because its key is that of its process
 * instance, so it is compared field by field with the lock in the state.
 */
function isSameAsImported(state: EngineState, entry: MessageEntry, hash: string): boolean | undefined {
  if (entry.type === 'BUFFERED_MESSAGE')
    return state.imports.receipts.get(entry.value.key)?.hashes.includes(hash);
  const lock = state.messageStartEventSubscriptions.locks.get(entry.value.processInstanceKey);
  return lock && entryDifferences([entry], [{ type: 'START_LOCK', value: lock }]).length === 0;
}
