/** The report of user tasks by candidate group. A task counts for each of its groups, and for the group null if it has none. */
import { TIME_COLUMNS, TIME_STATISTICS } from './times.js';
import { OF_PROCESS, type Report, type View } from './view.js';

const TASKS_BY_GROUP = `user_tasks t
      LEFT JOIN LATERAL (SELECT DISTINCT unnest(t.candidate_groups) AS candidate_group) offered ON true`;

/**
 * The SQL condition for an open task. As in the task list, a task is not open while listeners check its creation or its
 * cancellation.
 */
const IS_OPEN = "t.ended_at IS NULL AND t.state NOT IN ('CREATING', 'CANCELING')";

export const WORKLOAD: View = {
  comment: 'For each process and candidate group, the user tasks that are open now.',
  query: `
    SELECT t.tenant_id, t.process_id, offered.candidate_group, count(*) AS open,
      count(*) FILTER (WHERE t.assignee IS NULL) AS unassigned, count(*) FILTER (WHERE t.due_at < now()) AS overdue,
      min(t.created_at) AS oldest_created_at
    FROM ${TASKS_BY_GROUP}
    WHERE ${IS_OPEN}
    GROUP BY t.tenant_id, t.process_id, offered.candidate_group`,
};

export const OVERDUE_TASKS: View = {
  comment: 'One row for each open user task whose due date has passed.',
  query: `
    SELECT t.tenant_id, t.process_id, t.element_id, t.element_name, t.user_task_key, t.process_instance_key, t.assignee,
      t.candidate_groups, t.priority, t.created_at, t.due_at, now() - t.due_at AS overdue_by
    FROM user_tasks t WHERE ${IS_OPEN} AND t.due_at < now()`,
};

export const TASK_TIMES: Report = {
  comment:
    'For each process and candidate group, the user tasks that ended in the period, and the time from creation to completion.',
  time: { table: 'user_tasks', column: 'ended_at' },
  columns: {
    ...OF_PROCESS,
    candidate_group: 'text',
    completed: 'bigint',
    completed_late: 'bigint',
    canceled: 'bigint',
    ...TIME_COLUMNS,
  },
  query: (isInPeriod) => `
    SELECT g.tenant_id, g.process_id, g.candidate_group, g.completed, g.completed_late, g.canceled, statistics.*
    FROM (
      SELECT t.tenant_id, t.process_id, offered.candidate_group,
        count(*) FILTER (WHERE t.state = 'COMPLETED') AS completed,
        count(*) FILTER (WHERE t.state = 'COMPLETED' AND t.ended_at > t.due_at) AS completed_late,
        count(*) FILTER (WHERE t.state = 'CANCELED') AS canceled,
        array_agg(t.duration) FILTER (WHERE t.state = 'COMPLETED') AS times
      FROM ${TASKS_BY_GROUP}
      WHERE ${isInPeriod('t')}
      GROUP BY t.tenant_id, t.process_id, offered.candidate_group) g${TIME_STATISTICS}`,
};
