/** Brings the counters up to date after `mergeRows`. */
import { FINISHED_HOURS } from '../../limits.js';
import { FinishedCounts } from '../../entities/process-instances/finished-counts.js';
import { HOUR_MS, KEYS_PER_PARTITION } from '../../storage/column-values.js';
import { recount } from '../recount.js';
import type { Database } from '../../storage/sqlite.js';
import { Usage } from '../../storage/states.js';

/**
 * These sums outlive the rows that they count, and both files may have counted the same record. The highest of the two sums and
 * the number of rows is never too high.
 */
const LOWER_BOUNDS = {
  usageCounts: `SELECT * FROM older.usageCounts
    UNION ALL SELECT tenantId, startedMs / ${HOUR_MS}, ${Usage.PROCESS_INSTANCES}, count(*)
      FROM main.processInstances JOIN main.processes ON id = process WHERE since > 0 GROUP BY 1, 2
    UNION ALL SELECT tenantId, evaluatedMs / ${HOUR_MS}, ${Usage.DECISION_INSTANCES}, count(*)
      FROM main.decisionInstances GROUP BY 1, 2`,
  incidentCounts: `SELECT * FROM older.incidentCounts
    UNION ALL SELECT definition, createdMs / ${HOUR_MS}, count(*)
      FROM main.incidents JOIN main.elements ON id = element GROUP BY 1, 2`,
};

/** The invariant of `projection/start-order.ts`. */
const START_ORDER = `UPDATE main.partitions SET startsBackMs = coalesce((
  SELECT max(latestMs - startedMs) FROM (
    SELECT startedMs, max(startedMs) OVER (ORDER BY key) AS latestMs FROM main.processInstances
    WHERE key / ${KEYS_PER_PARTITION} = partitions.id AND startedMs > 0)), 0)`;

/** Inside the transaction of `mergeRows`. */
export function mergeCounters(database: Database, nowMs: number): void {
  recount(database);
  for (const [table, rows] of Object.entries(LOWER_BOUNDS)) {
    database.exec(
      `INSERT INTO main.${table} SELECT * FROM (${rows}) WHERE true ON CONFLICT DO UPDATE SET n = max(n, excluded.n)`,
    );
  }
  database.exec(START_ORDER);
  const finishedCounts = new FinishedCounts(database);
  const finished = database.prepare(
    `SELECT process, endedMs / ${HOUR_MS} AS hour, count(*) AS n FROM main.processInstances
     WHERE key IN addedInstances AND NOT isOutcomeUnknown AND endedMs > ? GROUP BY 1, 2`,
  );
  for (const { process, hour, n } of finished.all(nowMs - FINISHED_HOURS * HOUR_MS)) {
    finishedCounts.add(Number(process), Number(hour), Number(n));
  }
  finishedCounts.write();
}
