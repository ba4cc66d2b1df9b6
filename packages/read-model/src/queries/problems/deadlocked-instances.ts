/**
 * Counts the deadlocked instances at each joining gateway. An instance that is stuck at several joins is counted only at the most
 * upstream one, which blocks the others.
 */
import { CERTAIN_DEADLOCKS } from '../../entities/deadlocks/certain-deadlocks.js';
import { keyTextOf } from '../result-rows.js';
import {
  type ProblemGroup,
  problemGroupsQuery,
  type ProblemGroupsQuery,
  PROCESS_COLUMNS,
} from './problem-group.js';

export interface DeadlocksQuery extends ProblemGroupsQuery {
  /** The maximum number of keys that are listed for each group. */
  readonly maxKeys: number;
}

export interface DeadlockedInstances extends ProblemGroup {
  readonly elementId: string;
  readonly elementName: string | null;
  readonly processInstanceKeys: readonly string[];
}

export const DEADLOCKED_INSTANCES = problemGroupsQuery<DeadlockedInstances, DeadlocksQuery>(
  (database, { limit, maxKeys }, visible) =>
    database
      .prepare<Omit<DeadlockedInstances, 'processInstanceKeys'> & { keys: string }>(
        `SELECT ${PROCESS_COLUMNS}, elementId, e.name AS elementName, count, oldestMs, keys
       FROM (
         SELECT element, count(*) AS count, min(startedMs) AS oldestMs, group_concat(instance) AS keys
         FROM (SELECT x.instance, i.startedMs, x.element, min(upstreamDeadlocks) FROM ${CERTAIN_DEADLOCKS} GROUP BY x.instance)
         GROUP BY element) j
       CROSS JOIN elements e ON e.id = j.element CROSS JOIN definitions d ON d.key = e.definition
       CROSS JOIN processes p ON p.id = d.process WHERE ${visible.sql} ORDER BY count DESC LIMIT ?`,
      )
      .all(...visible.parameters, limit)
      .map(({ keys, ...group }) => ({
        ...group,
        processInstanceKeys: keys.split(',', maxKeys).map((key) => keyTextOf(Number(key))),
      })),
);
