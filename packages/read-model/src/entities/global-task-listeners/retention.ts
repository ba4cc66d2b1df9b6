/** Global task listeners leave no history, so retention has nothing to remove. */
import { FIRST_PARTITION, type TableRules, WHILE_OPEN } from '../../retention/table-rule.js';
import type { GlobalListenerTables } from './row.js';

export const GLOBAL_LISTENER_RETENTION: TableRules<GlobalListenerTables> = {
  globalListeners: { ...WHILE_OPEN, partition: FIRST_PARTITION },
};
