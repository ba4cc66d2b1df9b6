/**
 * Restores the usage metrics after a gap in the history. They are not in the engine's state, so they can come only from an older
 * file.
 */
import { HISTORY, ONLY_HISTORY, type Restoring } from '../../restoring/restoring.js';
import { HOUR_MS } from '../../storage/column-values.js';
import { Usage, type UsageTables } from './row.js';

export const USAGE_RESTORING: Restoring<UsageTables> = {
  fromState: ONLY_HISTORY,
  olderRows: {
    usageCounts: {
      kind: 'sums',
      lowerBounds: `SELECT tenantId, hour, kind, n FROM older.usageCounts
        UNION ALL SELECT tenantId, startedMs / ${HOUR_MS}, ${Usage.PROCESS_INSTANCES}, count(*)
          FROM main.processInstances JOIN main.processes ON id = process WHERE since > 0 GROUP BY 1, 2
        UNION ALL SELECT tenantId, evaluatedMs / ${HOUR_MS}, ${Usage.DECISION_INSTANCES}, count(*)
          FROM main.decisionInstances GROUP BY 1, 2`,
    },
    usageAssignees: HISTORY,
  },
};
