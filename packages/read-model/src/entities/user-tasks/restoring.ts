/** Restores open user tasks. A task that the engine no longer has is canceled. */
import type { Tables } from '../../projection/tables.js';
import {
  endOlderRows,
  nameUnknownElements,
  removeGuessedWork,
  updateFromOlder,
} from '../../restoring/older-file/merge-statements.js';
import type { Restoration } from '../../restoring/restoration.js';
import { HISTORY, PRESENT, type Restoring } from '../../restoring/restoring.js';
import type { RunningJob } from '../../restoring/running-state.js';
import { IS_OPEN_JOB } from '../jobs/row.js';
import { applyUserTask, attributeColumns, followJob } from './projection.js';
import { USER_TASK_STATES, type UserTaskTables } from './row.js';

const CANCELED = USER_TASK_STATES.indexOf('CANCELED');

export const USER_TASK_RESTORING: Restoring<UserTaskTables> = {
  fromState: restoreUserTasks,
  olderRows: { userTasks: HISTORY, openTaskCandidates: PRESENT },
  trimOlderFile: (older, nowMs) =>
    endOlderRows(older, 'userTasks', 'endedMs IS NULL', `state = ${CANCELED}, endedMs = ${nowMs}`),
  removeGuesses: (database) => removeGuessedWork(database, 'userTasks'),
  completeRows: (database) => {
    updateFromOlder(database, 'userTasks', 'createdMs = o.createdMs', 'o.createdMs < n.createdMs');
    nameUnknownElements(database, 'userTasks');
  },
};

/**
 * Restores the rows of user tasks. The jobs must be restored first, because a job-based user task counts as open only if its job
 * is open.
 */
async function restoreUserTasks(restoration: Restoration): Promise<void> {
  const { tables, running, nowMs } = restoration;
  await restoration.each(running.userTasks, (task) => {
    // A synthetic MIGRATED event is applied first to fill the task's row, because it is the only event that sets every column.
    if (task.state !== 'CREATING') applyUserTask(tables, restoration.eventOf(task, 'MIGRATED'));
    applyUserTask(tables, restoration.eventOf(task, task.state));
  });
  const isOpenWithoutJob = `endedMs IS NULL AND NOT EXISTS (SELECT 1 FROM jobs WHERE jobs.key = userTasks.key AND ${IS_OPEN_JOB})`;
  for await (const key of restoration.endedUnseen('userTasks', isOpenWithoutJob, running.userTasks)) {
    const row = tables.userTasks.find(key);
    if (row !== undefined) tables.userTasks.change(row, { state: CANCELED, endedMs: nowMs });
  }
}

/** Restores a job-based user task from its job. It does nothing if the job belongs to another kind of element. */
export function restoreJobBasedTask(tables: Tables, { key, value, taskAttributes }: RunningJob): void {
  followJob(tables, key, value);
  if (taskAttributes === undefined) return;
  const task = tables.userTasks.find(key);
  if (task !== undefined) tables.userTasks.change(task, attributeColumns(taskAttributes));
}
