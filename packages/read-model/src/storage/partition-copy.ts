/** Reduces a copy of a single broker's read model to one partition, as a replica keeps it. */
import { rmSync } from 'node:fs';
import { BPMN_ELEMENT_TYPES } from '@grevy/protocol';
import { keepOnlyOwnShare } from '../projection/batch-operation.js';
import { copyInto } from './copy.js';
import { HOURLY_COUNT_ROWS } from './hourly-count-rows.js';
import { openDatabase } from './open-database.js';
import { ACTIVE, WITH_INCIDENT } from './states.js';
import { TABLE_RULES } from './table-rules.js';
import { inTransaction } from './transaction.js';

const COUNTED_STATE = `CASE WHEN state = ${ACTIVE} AND incidents > 0 THEN ${WITH_INCIDENT} ELSE state END`;
const IS_COUNTED = `type <> ${BPMN_ELEMENT_TYPES.indexOf('MULTI_INSTANCE_BODY')}`;

/** The rows of the counters that `projection/life.ts` and `taken-flows.ts` keep up to date. */
const COUNTS = {
  instanceCounts: `SELECT definition, ${COUNTED_STATE}, count(*) FROM processInstances GROUP BY 1, 2`,
  elementCounts: `SELECT element, ${COUNTED_STATE}, count(*) FROM elementInstances WHERE ${IS_COUNTED} GROUP BY 1, 2`,
  durationCounts: `SELECT element, durationBucket(endedMs - startedMs), count(*) FROM elementInstances
    WHERE ${IS_COUNTED} AND endedMs IS NOT NULL AND startedMs > 0 GROUP BY 1, 2`,
  hourlyCounts: HOURLY_COUNT_ROWS,
  flowCounts: 'SELECT element, sum(taken) FROM takenFlows GROUP BY 1',
};

/** Nobody else may have the file open. @param target must not exist; it takes only the space that the partition needs */
export function copyPartition(file: string, partitionId: number, target: string): void {
  const whole = `${target}.whole`;
  copyFile(file, whole);
  keepOnlyPartition(whole, partitionId);
  copyFile(whole, target);
  rmSync(whole);
}

function copyFile(file: string, target: string): void {
  const database = openDatabase(file);
  try {
    copyInto(database, target);
  } finally {
    database.close();
  }
}

/** Nobody else may have the file open. */
export function keepOnlyPartition(file: string, partitionId: number): void {
  const database = openDatabase(file);
  try {
    inTransaction(database, () => {
      for (const [table, { partition }] of Object.entries(TABLE_RULES)) {
        if (partition !== null) database.exec(`DELETE FROM ${table} WHERE ${partition} <> ${partitionId}`);
      }
      for (const [table, counts] of Object.entries(COUNTS)) {
        database.exec(`DELETE FROM ${table}; INSERT INTO ${table} ${counts}`);
      }
      keepOnlyOwnShare(database, partitionId);
    });
  } finally {
    database.close();
  }
}
