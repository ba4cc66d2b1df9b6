/**
 * Restores the records of correlated messages after a gap in the history. The engine's state does not keep them, so they can only
 * be copied from an older database file of the read model.
 */
import { HISTORY, ONLY_HISTORY, type Restoring } from '../../restoring/restoring.js';
import type { CorrelationTables } from './row.js';

export const CORRELATION_RESTORING: Restoring<CorrelationTables> = {
  fromState: ONLY_HISTORY,
  olderRows: { correlations: HISTORY },
};
