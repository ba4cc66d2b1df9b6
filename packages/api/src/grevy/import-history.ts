/** The import of history, which follows the release of an import (spec 37 §8). Only administrators may call it. */
import { HISTORY_ENTRIES } from '@grevy/protocol';
import { MAX_IMPORT_ITEMS } from '../limits.js';
import { listOf, object } from '../schema/composites.js';
import type { Result } from '../schema/result.js';
import { int64, text } from '../schema/scalars.js';
import { nullable } from '../schema/schema.js';
import { entryOf } from './import.js';

/** Below `/v2`. GET: `historyRetention`. POST `importedHistory`: 204; 400 for a key that the server may issue itself. */
export const HISTORY_IMPORT_PATH = '/grevy/import/history';

/** A definition comes before its instances, and a process instance before all that belongs to it. */
export const importedHistory = object(
  { entries: listOf(entryOf(HISTORY_ENTRIES), MAX_IMPORT_ITEMS) },
  'refused',
);

/** Milliseconds after the end of an instance; null for ever. */
const afterEndMs = nullable(int64);

export const historyRetention = object({
  /** Null where the request has reached a standalone gateway, which does not know the settings of the brokers. */
  retention: nullable(
    object({ afterEndMs, processes: listOf(object({ processDefinitionId: text, afterEndMs })) }),
  ),
});

export type HistoryRetention = Result<typeof historyRetention>;
