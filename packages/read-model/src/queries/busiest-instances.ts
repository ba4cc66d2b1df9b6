/**
 * Finds the running root instances that are the busiest, by how many of the most recently activated elements belong to their call
 * hierarchies (ADR 266).
 */
import type { BusyInstance } from '@grevy/api';
import { type Access, makeKey, MAX_KEY_COUNTER } from '@grevy/protocol';
import { BUSIEST_INSTANCES, BUSY_ELEMENTS_PER_PARTITION, BUSY_PERIOD_MS } from '../limits.js';
import { compareTexts } from '../merging/combined-rows.js';
import { processCondition, READ_INSTANCES } from '../search/permissions.js';
import type { Database } from '../storage/sqlite.js';
import { hasNoValues, type QueryDefinition } from './query-definition.js';
import { keyTextOf } from './result-rows.js';

export interface BusiestInstancesQuery {
  readonly nowMs: number;
}

export const BUSIEST_ROOT_INSTANCES: QueryDefinition<BusiestInstancesQuery, readonly BusyInstance[]> = {
  permission: READ_INSTANCES,
  run: busiestInstances,
  merge: async (query, shards) => busiestOf((await shards.askAll(query)).flat()),
  mask: hasNoValues,
};

function busiestInstances(
  database: Database,
  { nowMs }: BusiestInstancesQuery,
  access: Access,
): readonly BusyInstance[] {
  const visible = processCondition(database, (column) => column, access);
  const select = database.prepare<{ key: number } & Omit<BusyInstance, 'processInstanceKey'>>(
    `SELECT top.key AS key, processId AS processDefinitionId, tenantId, sum(n) AS activatedElements
     FROM (
       SELECT instance, count(*) AS n FROM (
         SELECT instance, startedMs FROM elementInstances WHERE key BETWEEN ? AND ? ORDER BY key DESC LIMIT ${BUSY_ELEMENTS_PER_PARTITION}
       ) WHERE startedMs >= ? GROUP BY instance
     )
     CROSS JOIN processInstances own ON own.key = instance
     CROSS JOIN processInstances top ON top.key = coalesce(own.root, own.key)
     CROSS JOIN processes ON id = top.process
     WHERE top.state = 0 AND ${visible.sql}
     GROUP BY top.key ORDER BY activatedElements DESC, top.key LIMIT ${BUSIEST_INSTANCES}`,
  );
  const rows = database
    .prepare<{ id: number }>('SELECT id FROM partitions')
    .all()
    .flatMap(({ id }) =>
      select.all(makeKey(id, 0), makeKey(id, MAX_KEY_COUNTER), nowMs - BUSY_PERIOD_MS, ...visible.parameters),
    );
  return busiestOf(rows.map(({ key, ...row }) => ({ processInstanceKey: keyTextOf(key), ...row })));
}

function busiestOf(instances: readonly BusyInstance[]): readonly BusyInstance[] {
  return instances
    .toSorted(
      (one, other) =>
        other.activatedElements - one.activatedElements ||
        compareTexts(one.processInstanceKey, other.processInstanceKey),
    )
    .slice(0, BUSIEST_INSTANCES);
}
