/** The open user tasks that the caller may read, counted by candidate group and assignee. */
import { listOf, object } from '../schema/composites.js';
import type { Result } from '../schema/result.js';
import { date, flag, integer, key, text } from '../schema/scalars.js';
import { nullable } from '../schema/schema.js';

const figures = { open: integer, overdue: integer, oldestUserTaskKey: key, oldestCreationDate: date };

const assigneeWorkload = object({ assignee: text, ...figures });

export type AssigneeWorkload = Result<typeof assigneeWorkload>;

/** The open tasks of one candidate group. A task with several candidate groups counts for each of them. */
const groupWorkload = object({
  /** The candidate group, or null for the tasks that have none. */
  candidateGroup: nullable(text),
  ...figures,
  unassigned: integer,
  /** The assignees, in descending order of open tasks. */
  assignees: listOf(assigneeWorkload),
  hasMoreAssignees: flag,
});

export type GroupWorkload = Result<typeof groupWorkload>;

const taskWorkload = object({
  processDefinitionId: text,
  processName: nullable(text),
  /** The name of the task, or the ID of its element if it has no name. */
  taskName: text,
  open: integer,
});

export type TaskWorkload = Result<typeof taskWorkload>;

/** The open tasks by group and by task name. Both lists are in descending order of open tasks. */
export const workload = object({
  groups: listOf(groupWorkload),
  hasMoreGroups: flag,
  tasks: listOf(taskWorkload),
  hasMoreTasks: flag,
});

export type Workload = Result<typeof workload>;
