/**
 * The API that imports the history of another installation, after its running instances have been imported and released (spec 37
 * §8). Only administrators may call it.
 */
import { HISTORY_ENTRIES } from '@grevy/protocol';
import { MAX_IMPORT_ITEMS } from '../limits.js';
import { listOf, object } from '../schema/composites.js';
import type { Result } from '../schema/result.js';
import { int64, text } from '../schema/scalars.js';
import { nullable } from '../schema/schema.js';
import { entryOf } from './import.js';

/**
 * The path of the history import below `/v2`. GET returns `historyRetention`. POST takes `importedHistory` and returns 204, or
 * 400 if an entry has a key that this server could also generate for an entity of its own.
 */
export const HISTORY_IMPORT_PATH = '/grevy/import/history';

/**
 * A request with history entries. A definition must precede its instances, and a process instance must precede its other entries.
 */
export const importedHistory = object(
  { entries: listOf(entryOf(HISTORY_ENTRIES), MAX_IMPORT_ITEMS) },
  'refused',
);

/** How many milliseconds an instance is kept after its end. Null means for ever. */
const afterEndMs = nullable(int64);

export const historyRetention = object({
  /** The retention settings. They are null on a standalone gateway, which does not know the settings of the brokers. */
  retention: nullable(
    object({ afterEndMs, processes: listOf(object({ processDefinitionId: text, afterEndMs })) }),
  ),
});

export type HistoryRetention = Result<typeof historyRetention>;
