/** Only an older file can bring back the correlations of a gap. */
import { HISTORY, ONLY_HISTORY, type Restoring } from '../../restoring/restoring.js';
import type { CorrelationTables } from './row.js';

export const CORRELATION_RESTORING: Restoring<CorrelationTables> = {
  fromState: ONLY_HISTORY,
  olderRows: { correlations: HISTORY },
};
