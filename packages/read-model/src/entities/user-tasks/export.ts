/** The exported columns of user tasks. */
import { AUDITED_OPERATIONS } from '@grevy/protocol';
import {
  hideIn,
  keyText,
  knownTime,
  list,
  nameAmong,
  PLACE_COLUMNS,
  PLACE_JOINS,
  tableExport,
  time,
} from '../../change-feed/table-export.js';
import { AuditResult } from '../audit-logs/row.js';
import { USER_TASK_STATES } from './row.js';

const actorOfCompletion = (isOfTask: string): string => `(
  SELECT nullif(actors.name, '') FROM auditLog a LEFT JOIN actors ON actors.id = a.actor
  WHERE ${isOfTask} AND a.operationType = ${AUDITED_OPERATIONS.indexOf('COMPLETE')} AND a.result = ${AuditResult.SUCCESS}
  ORDER BY a.key DESC LIMIT 1)`;

/** SQL for the actor who completed the task. A job-based task may have been completed through its job. */
const COMPLETED_BY = `CASE WHEN r.state <> ${USER_TASK_STATES.indexOf('COMPLETED')} THEN NULL
  WHEN r.key IN (SELECT key FROM jobs) THEN ${actorOfCompletion('a.instance = r.instance AND a.entityKey = r.key')}
  ELSE ${actorOfCompletion('a.userTask = r.key')} END`;

export const USER_TASK_EXPORT = {
  user_tasks: tableExport({
    kind: 'userTasks',
    table: 'userTasks',
    keyColumn: 'key',
    joins: PLACE_JOINS,
    columns: {
      user_task_key: keyText('r.key'),
      ...PLACE_COLUMNS,
      element_instance_key: keyText('r.elementInstance'),
      state: nameAmong('r.state', USER_TASK_STATES),
      assignee: 'r.assignee',
      candidate_groups: list('r.candidateGroups'),
      candidate_users: list('r.candidateUsers'),
      completed_by: COMPLETED_BY,
      priority: 'r.priority',
      due_at: time('r.dueMs'),
      follow_up_at: time('r.followUpMs'),
      created_at: knownTime('r.createdMs'),
      ended_at: time('r.endedMs'),
    },
    mask: (row, context) => hideIn(row, ['assignee', 'candidate_groups', 'candidate_users'], context),
  }),
};
