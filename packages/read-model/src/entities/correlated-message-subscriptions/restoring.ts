/** The correlations of a gap can be restored only from an older file. */
import { HISTORY, ONLY_HISTORY, type Restoring } from '../../restoring/restoring.js';
import type { CorrelationTables } from './row.js';

export const CORRELATION_RESTORING: Restoring<CorrelationTables> = {
  fromState: ONLY_HISTORY,
  olderRows: { correlations: HISTORY },
};
