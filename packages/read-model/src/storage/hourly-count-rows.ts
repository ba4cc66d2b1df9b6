/**
 * SQL that computes the rows of the table `hourlyCounts` from scratch, from the process instances.
 * `entities/process-instances/hourly-counts.ts` updates them incrementally.
 */
import { HOUR_MS } from './column-values.js';
import { COMPLETED, Measure } from './states.js';

export const HOURLY_COUNT_ROWS = `
  SELECT definition, startedMs / ${HOUR_MS}, ${Measure.STARTED}, count(*) FROM processInstances
    WHERE startedMs > 0 GROUP BY 1, 2
  UNION ALL SELECT definition, startedMs / ${HOUR_MS}, ${Measure.HAD_INCIDENT}, count(*) FROM processInstances
    WHERE startedMs > 0 AND hadIncident = 1 GROUP BY 1, 2
  UNION ALL SELECT definition, endedMs / ${HOUR_MS},
    CASE WHEN state <> ${COMPLETED} THEN ${Measure.CANCELED} WHEN startedMs = 0 THEN ${Measure.COMPLETED_WITHOUT_START}
      ELSE CAST(durationBucket(endedMs - startedMs) AS INTEGER) END,
    count(*) FROM processInstances WHERE endedMs IS NOT NULL GROUP BY 1, 2, 3`;
