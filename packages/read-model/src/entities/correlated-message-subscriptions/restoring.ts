/**
 * Restores correlations after a gap in the history. They are not in the engine's state, so they can come only from an older file.
 */
import { HISTORY, ONLY_HISTORY, type Restoring } from '../../restoring/restoring.js';
import type { CorrelationTables } from './row.js';

export const CORRELATION_RESTORING: Restoring<CorrelationTables> = {
  fromState: ONLY_HISTORY,
  olderRows: { correlations: HISTORY },
};
