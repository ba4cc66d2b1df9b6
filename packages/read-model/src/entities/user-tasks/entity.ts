/** Assembles the entity definition of user tasks. */
import type { SearchableEntity } from '../entity.js';
import { USER_TASK_EXPORT } from './export.js';
import { USER_TASK_FIELDS } from './fields.js';
import { USER_TASK_MASKING } from './masking.js';
import { projectUserTasks, type UserTaskEvents } from './projection.js';
import { USER_TASK_RESTORING } from './restoring.js';
import { USER_TASK_RETENTION } from './retention.js';
import type { UserTaskTables } from './row.js';

export const USER_TASKS: SearchableEntity<'user-tasks', UserTaskTables, UserTaskEvents> = {
  ...USER_TASK_FIELDS,
  projection: projectUserTasks,
  retention: USER_TASK_RETENTION,
  restoring: USER_TASK_RESTORING,
  masking: USER_TASK_MASKING,
  export: USER_TASK_EXPORT,
};
