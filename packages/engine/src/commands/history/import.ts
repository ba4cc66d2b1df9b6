/**
 * HISTORY IMPORT: an administrator imports the history of another installation. Only read models store it (spec 37 §8, ADR 213).
 */
import {
  counterOfKey,
  entriesOfItems,
  isDefinitionEntry,
  keyOfHistoryEntry,
  keyToText,
  NO_KEY,
  partitionOfKey,
  VALUE_TYPES,
  type HistoryEntry,
} from '@grevy/protocol';
import type { Processing } from '../../kernel/processing.js';
import type { CommandHandler } from '../handler.js';

const NO_ENTRIES = VALUE_TYPES.HISTORY.value.create({});

export const importHistory: CommandHandler<'HISTORY'> = {
  process(processing, { value }) {
    for (const entry of entriesOfItems(value.entries)) {
      const violation = keyViolation(processing, entry);
      if (violation === undefined) continue;
      const key = keyToText(keyOfHistoryEntry(entry));
      processing.rejectWithValue(
        NO_ENTRIES,
        'INVALID_ARGUMENT',
        `Expected to import the history of key '${key}', but ${violation}`,
      );
      return;
    }
    processing.event('HISTORY', 'IMPORTED', NO_KEY, value);
    processing.respond('HISTORY', 'IMPORTED', NO_KEY, NO_ENTRIES);
  },
};

/**
 * Returns why an entry's key is unacceptable, if it is. Rows are found by key, so a key that this partition may still issue would
 * mix up two instances.
 */
function keyViolation({ state, environment }: Processing, entry: HistoryEntry): string | undefined {
  const key = keyOfHistoryEntry(entry);
  if (!isDefinitionEntry(entry) && partitionOfKey(key) !== state.partitionId)
    return 'it belongs to another partition';
  if (key > 0 && counterOfKey(key) <= Math.max(state.lowestKey.counter, environment.lowestKeyCounter ?? 0))
    return undefined;
  return (
    'this installation may issue the same key. Import the running instances first, ' +
    'or set grevy.data.keysAbove to the highest key of the source'
  );
}
