/** Restores running process instances. An instance that has ended in a gap is terminated with an unknown outcome. */
import { FINISHED_HOURS } from '../../limits.js';
import {
  endOlderRows,
  guessedKeys,
  LACKS_START,
  terminatedUnseen,
  updateFromOlder,
} from '../../restoring/older-file/merge-statements.js';
import type { Restoration } from '../../restoring/restoration.js';
import { HISTORY, PRESENT, type Restoring } from '../../restoring/restoring.js';
import type { RunningElement } from '../../restoring/running-state.js';
import { HOUR_MS, KEYS_PER_PARTITION } from '../../storage/column-values.js';
import { HOURLY_COUNT_ROWS } from '../../storage/hourly-count-rows.js';
import type { Database } from '../../storage/sqlite.js';
import { ACTIVE, COUNTED_STATE, TERMINATED } from '../../storage/states.js';
import { endUnseenElementInstances, restoreElementInstance } from '../element-instances/restoring.js';
import { tokensOf } from '../sequence-flows/restoring.js';
import { changeInstance } from './counters.js';
import { FinishedCounts } from './finished-counts.js';
import { assignBusinessId, instanceOf, keepStarter } from './projection.js';
import type { ProcessInstanceTables } from './row.js';
import { applySuspension } from './suspension.js';

/**
 * Recomputes `startsBackMs`, which says how far a partition's start times deviate from key order. For example, it is at least 500
 * if an instance started 500 ms before an instance with a lower key (see `start-order.ts`).
 */
const START_ORDER = `UPDATE main.partitions SET startsBackMs = coalesce((
  SELECT max(latestMs - startedMs) FROM (
    SELECT startedMs, max(startedMs) OVER (ORDER BY key) AS latestMs FROM main.processInstances
    WHERE key / ${KEYS_PER_PARTITION} = partitions.id AND startedMs > 0)), 0)`;

/**
 * Copies the instances' start times to `instanceStarters` again, because merging an older database file may have supplied start
 * times that were missing.
 */
const STARTS_OF_STARTERS = `UPDATE main.instanceStarters AS s SET startedMs = i.startedMs
  FROM main.processInstances i WHERE i.key = s.instance AND i.startedMs <> s.startedMs`;

export const PROCESS_INSTANCE_RESTORING: Restoring<ProcessInstanceTables> = {
  fromState: restoreInstances,
  olderRows: {
    bannedInstances: HISTORY,
    businessIdAssignments: HISTORY,
    instanceStarters: HISTORY,
    instanceTerminations: HISTORY,
    suspendedInstances: PRESENT,
    endedSuspensions: HISTORY,
    processInstances: HISTORY,
    instanceCounts: {
      kind: 'counters',
      rows: `SELECT definition, ${COUNTED_STATE}, count(*) FROM processInstances GROUP BY 1, 2`,
    },
    hourlyCounts: { kind: 'counters', rows: HOURLY_COUNT_ROWS },
    finishedCounts: { kind: 'sums' },
  },
  trimOlderFile: (older, nowMs) =>
    endOlderRows(older, 'processInstances', `state = ${ACTIVE}`, terminatedUnseen(nowMs)),
  removeGuesses: (database) =>
    database.exec(`DELETE FROM main.processInstances WHERE key IN (${guessedKeys('processInstances')})`),
  completeRows: (database, nowMs) => {
    updateFromOlder(
      database,
      'processInstances',
      'startedMs = o.startedMs, since = o.since, root = o.root',
      LACKS_START,
    );
    updateFromOlder(database, 'processInstances', 'hadIncident = 1', 'o.hadIncident > n.hadIncident');
    database.exec(START_ORDER);
    database.exec(STARTS_OF_STARTERS);
    countAddedInstances(database, nowMs);
  },
};

/** Restores process instances and element instances in one pass, because a called instance needs the row of its call activity. */
async function restoreInstances(restoration: Restoration): Promise<void> {
  const { tables, running, nowMs } = restoration;
  await restoration.each(running.elements, (element) => {
    if (element.value.bpmnElementType === 'PROCESS') restoreInstance(restoration, element);
    else restoreElementInstance(restoration, element);
  });
  await restoreSuspensions(restoration);
  const ended = { state: TERMINATED, endedMs: nowMs, until: running.position, incidents: 0, tokens: null };
  await endUnseenElementInstances(restoration, ended);
  for await (const key of restoration.endedUnseen(
    'processInstances',
    `state = ${ACTIVE}`,
    running.elements,
  )) {
    const row = tables.processInstances.find(key);
    if (row !== undefined) changeInstance(tables, row, ended);
    tables.statements.add('UPDATE processInstances SET isOutcomeUnknown = 1 WHERE key = ?', key);
  }
}

async function restoreSuspensions(restoration: Restoration): Promise<void> {
  const { tables, running, partitionId } = restoration;
  tables.statements.add(
    `DELETE FROM suspendedInstances WHERE instance / ${KEYS_PER_PARTITION} = ?`,
    partitionId,
  );
  await restoration.each(running.suspensions, (suspension) =>
    applySuspension(
      tables,
      restoration.eventOf<'PROCESS_INSTANCE_SUSPENSION'>(suspension, 'SUSPENDED', suspension.suspendedMs),
    ),
  );
}

/**
 * Restores the row of a running instance. Its incident count starts at zero, because each incident is counted again when it is
 * restored.
 */
function restoreInstance(restoration: Restoration, element: RunningElement): void {
  const { tables } = restoration;
  const row = instanceOf(tables, restoration.eventOf<'PROCESS_INSTANCE'>(element, 'ELEMENT_ACTIVATED'));
  changeInstance(tables, row, { incidents: 0, tokens: tokensOf(tables, element) });
  if (row.businessId === null) assignBusinessId(tables, row, element.value);
  if (row.startedMs !== 0) return;
  changeInstance(tables, row, { startedMs: element.startedMs });
  // `changeInstance` does not store the start time, which normally never changes, so the whole row is written again.
  tables.processInstances.put(row);
  keepStarter(tables, row, element.value.startedBy);
}

function countAddedInstances(database: Database, nowMs: number): void {
  const finishedCounts = new FinishedCounts(database);
  const finished = database.prepare<{ process: number; hour: number; n: number }>(
    `SELECT process, endedMs / ${HOUR_MS} AS hour, count(*) AS n FROM main.processInstances
     WHERE key IN addedInstances AND NOT isOutcomeUnknown AND endedMs > ? GROUP BY 1, 2`,
  );
  for (const { process, hour, n } of finished.all(nowMs - FINISHED_HOURS * HOUR_MS))
    finishedCounts.add(process, hour, n);
  finishedCounts.write();
}
