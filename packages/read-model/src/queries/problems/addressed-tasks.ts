/** Counts the open user tasks that have an assignee or candidates, by element, assignee and candidates. */
import type { UserTask } from '@grevy/api';
import { USER_TASK_STATES, type UserTaskRow } from '../../entities/user-tasks/row.js';
import { keyTextOf } from '../result-rows.js';
import { STOPPED_INSTANCES } from './job-group.js';
import { type ProblemGroup, problemGroupsQuery, PROCESS_COLUMNS } from './problem-group.js';

/**
 * A group of open tasks with the same element, assignee and candidates. The names are not masked, and must not leave the server.
 * `userTaskKey` is the key of the oldest task.
 */
export interface AddressedTasks
  extends ProblemGroup, Pick<UserTask, 'userTaskKey' | 'elementId' | 'assignee' | Candidates> {
  readonly elementName: string | null;
}

type Candidates = 'candidateUsers' | 'candidateGroups';

const listOf = (json: string | null) => JSON.parse(json ?? '[]') as readonly string[];

export const ADDRESSED_TASKS = problemGroupsQuery<AddressedTasks>((database, { limit }, visible) =>
  database
    .prepare<Omit<AddressedTasks, 'userTaskKey' | Candidates> & Pick<UserTaskRow, 'key' | Candidates>>(
      `SELECT ${PROCESS_COLUMNS}, elementId, e.name AS elementName, assignee, candidateUsers, candidateGroups, count, oldestMs, t.key
       FROM (
         SELECT element, assignee, candidateUsers, candidateGroups, count(*) AS count, min(createdMs) AS oldestMs, key
         FROM userTasks INDEXED BY openUserTasksByUrgency
         WHERE endedMs IS NULL AND state = ${USER_TASK_STATES.indexOf('CREATED')} AND instance NOT IN ${STOPPED_INSTANCES}
           AND coalesce(assignee, candidateUsers, candidateGroups) IS NOT NULL
         GROUP BY 1, 2, 3, 4) t
       CROSS JOIN elements e ON e.id = t.element CROSS JOIN definitions d ON d.key = e.definition
       CROSS JOIN processes p ON p.id = d.process WHERE ${visible.sql} ORDER BY oldestMs LIMIT ?`,
    )
    .all(...visible.parameters, limit)
    .map(({ key, ...group }) => ({
      ...group,
      userTaskKey: keyTextOf(key),
      candidateUsers: listOf(group.candidateUsers),
      candidateGroups: listOf(group.candidateGroups),
    })),
);
