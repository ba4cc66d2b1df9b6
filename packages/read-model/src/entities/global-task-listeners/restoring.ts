/** Replaces the global task listeners with those of the engine's state. */
import { PRESENT, type Restoring } from '../../restoring/restoring.js';
import { replaceGlobalListeners } from './projection.js';
import type { GlobalListenerTables } from './row.js';

export const GLOBAL_LISTENER_RESTORING: Restoring<GlobalListenerTables> = {
  fromState: ({ tables, partitionId, running }) =>
    replaceGlobalListeners(tables, partitionId, ['API', 'CONFIGURATION'], running.globalListeners),
  olderRows: { globalListeners: PRESENT },
};
