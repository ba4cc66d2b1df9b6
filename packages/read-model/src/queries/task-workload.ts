/** Counts the open user tasks by candidate group and assignee, and by their process and name. It reads no ended task. */
import type { TaskWorkload } from '@grevy/api';
import type { Access } from '@grevy/protocol';
import { USER_TASK_FIELDS } from '../entities/user-tasks/fields.js';
import { USER_TASK_STATES, WORKABLE_STATES } from '../entities/user-tasks/row.js';
import { added, combined, compareTexts } from '../merging/combined-rows.js';
import { matchingCondition } from '../search/matching.js';
import type { Database } from '../storage/sqlite.js';
import type { QueryDefinition } from './query-definition.js';
import { dateOf, keyTextOf } from './result-rows.js';

export interface TaskWorkloadQuery {
  /** The current time in ISO 8601. A task is overdue if it was due before this time. */
  readonly now: string;
}

/** The open tasks that have this candidate group and this assignee. Null stands for none. */
export interface WorkloadShare {
  readonly candidateGroup: string | null;
  readonly assignee: string | null;
  readonly open: number;
  readonly overdue: number;
  readonly oldestUserTaskKey: string;
  readonly oldestCreationDate: string;
  /** The process instance of the oldest task. */
  readonly processInstanceKey: string;
}

/** The counts of open tasks. The lists have no particular order. */
export interface WorkloadCounts {
  readonly shares: readonly WorkloadShare[];
  readonly tasks: readonly TaskWorkload[];
}

export const TASK_WORKLOAD: QueryDefinition<TaskWorkloadQuery, WorkloadCounts> = {
  permission: 'of-each-kind',
  run: taskWorkload,
  merge: async (query, shards) => {
    const counts = await shards.askAll(query);
    return {
      shares: combined(
        counts.map(({ shares }) => shares),
        ({ candidateGroup, assignee }) => JSON.stringify([candidateGroup, assignee]),
        joinShares,
      ),
      tasks: combinedTasks(counts.map(({ tasks }) => tasks)),
    };
  },
  // The counts by candidate group and assignee are masked, because those names may come from a masked variable.
  mask: async ({ shares, tasks }, _query, masking) => ({
    shares: await masking.ofEach(shares, ({ processInstanceKey }) => processInstanceKey),
    tasks,
  }),
};

/**
 * Adds up two task counts for the same candidate group and assignee. The details of the oldest task are taken from the count that
 * has the older one.
 */
export function joinShares(one: WorkloadShare, other: WorkloadShare): WorkloadShare {
  const isOlder = compareTexts(other.oldestCreationDate, one.oldestCreationDate) < 0;
  return { ...(isOlder ? other : one), open: one.open + other.open, overdue: one.overdue + other.overdue };
}

interface ShareRow {
  readonly candidateGroup: string | null;
  readonly assignee: string | null;
  readonly open: number;
  readonly overdue: number;
  readonly oldestMs: number;
  readonly oldest: number;
  readonly instance: number;
}

const IS_OPEN = `endedMs IS NULL AND state IN (${WORKABLE_STATES.map((state) => USER_TASK_STATES.indexOf(state)).join()})`;

function taskWorkload(database: Database, { now }: TaskWorkloadQuery, access: Access): WorkloadCounts {
  const readable = matchingCondition(database, USER_TASK_FIELDS, { kind: 'all', filters: [] }, access);
  // `iif()` keeps SQLite from simplifying the whole WHERE clause to false if the caller may read nothing. SQLite would then
  // refuse to use the partial index.
  const openTasks = `userTasks INDEXED BY openUserTasksByUrgency WHERE ${IS_OPEN} AND iif(${readable.sql}, 1, 0)`;
  const shares = database
    .prepare<ShareRow>(
      // Many tasks have the same list of groups, so each distinct list is expanded only once. With min(), SQLite reads an
      // ungrouped column from the row that has the minimum.
      `SELECT shares.*, instance FROM (
         SELECT g.value AS candidateGroup, assignee, sum(open) AS open, sum(overdue) AS overdue, min(oldestMs) AS oldestMs, oldest
         FROM (
           SELECT candidateGroups, assignee, count(*) AS open, count(*) FILTER (WHERE dueMs < ?) AS overdue,
             min(createdMs) AS oldestMs, key AS oldest
           FROM ${openTasks} GROUP BY candidateGroups, assignee) lists
         LEFT JOIN json_each(candidateGroups) g
           ON g.key = (SELECT min(key) FROM json_each(candidateGroups) WHERE value = g.value)
         GROUP BY g.value, assignee) shares
       CROSS JOIN userTasks ON userTasks.key = oldest`,
    )
    .all(Date.parse(now), ...readable.parameters)
    .map(({ oldestMs, oldest, instance, ...counts }) => ({
      ...counts,
      oldestUserTaskKey: keyTextOf(oldest),
      oldestCreationDate: dateOf(oldestMs),
      processInstanceKey: keyTextOf(instance),
    }));
  const tasks = database
    .prepare<TaskWorkload>(
      `SELECT processId AS processDefinitionId, d.name AS processName, coalesce(nullif(e.name, ''), elementId) AS taskName, open
       FROM (SELECT element, count(*) AS open FROM ${openTasks} GROUP BY element) t
       JOIN elements e ON e.id = t.element JOIN definitions d ON d.key = e.definition JOIN processes p ON p.id = d.process
       ORDER BY d.version DESC`,
    )
    .all(...readable.parameters)
    .map((row) => ({ ...row }));
  return { shares, tasks: combinedTasks([tasks]) };
}

function combinedTasks(lists: readonly (readonly TaskWorkload[])[]): readonly TaskWorkload[] {
  return combined(lists, (each) => JSON.stringify([each.processDefinitionId, each.taskName]), added('open'));
}
