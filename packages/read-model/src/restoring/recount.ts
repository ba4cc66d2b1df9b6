/** Sets the counters that `projection/life.ts` and `taken-flows.ts` keep up to date, after rows were added or removed in bulk. */
import { BPMN_ELEMENT_TYPES } from '@grevy/protocol';
import { HOURLY_COUNT_ROWS } from '../storage/hourly-count-rows.js';
import type { Database } from '../storage/sqlite.js';
import { ACTIVE, WITH_INCIDENT } from '../storage/states.js';

const COUNTED_STATE = `CASE WHEN state = ${ACTIVE} AND incidents > 0 THEN ${WITH_INCIDENT} ELSE state END`;
const IS_COUNTED = `type <> ${BPMN_ELEMENT_TYPES.indexOf('MULTI_INSTANCE_BODY')}`;

const COUNTS = {
  instanceCounts: `SELECT definition, ${COUNTED_STATE}, count(*) FROM processInstances GROUP BY 1, 2`,
  elementCounts: `SELECT element, ${COUNTED_STATE}, count(*) FROM elementInstances WHERE ${IS_COUNTED} GROUP BY 1, 2`,
  durationCounts: `SELECT element, durationBucket(endedMs - startedMs), count(*) FROM elementInstances
    WHERE ${IS_COUNTED} AND endedMs IS NOT NULL AND startedMs > 0 GROUP BY 1, 2`,
  hourlyCounts: HOURLY_COUNT_ROWS,
  flowCounts: 'SELECT element, sum(taken) FROM takenFlows GROUP BY 1',
};

/** The tables whose rows `recount` replaces. */
export const RECOUNTED_TABLES: readonly string[] = Object.keys(COUNTS);

/** Inside a transaction. */
export function recount(database: Database): void {
  for (const [table, counts] of Object.entries(COUNTS)) {
    database.exec(`DELETE FROM ${table}; INSERT INTO ${table} ${counts}`);
  }
}
