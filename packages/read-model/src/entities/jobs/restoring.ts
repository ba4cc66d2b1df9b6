/** Restores the rows of open jobs from the engine's state. An open job that the engine no longer has is marked as canceled. */
import {
  endOlderRows,
  nameUnknownElements,
  removeGuessedWork,
  updateFromOlder,
} from '../../restoring/older-file/merge-statements.js';
import type { Restoration } from '../../restoring/restoration.js';
import { HISTORY, PRESENT, type Restoring } from '../../restoring/restoring.js';
import type { RunningJob } from '../../restoring/running-state.js';
import { restoreJobBasedTask } from '../user-tasks/restoring.js';
import { applyJob, elementIdOf, noteKeptResult, noteLease, notePriority } from './projection.js';
import { IS_OPEN_JOB, JOB_STATES, JobPhase, type JobTables } from './row.js';

const CANCELED = JOB_STATES.indexOf('CANCELED');

/**
 * The SQL condition for copying a job's last event, such as a failure, from the older database file (alias `o`). The copy is
 * needed for a row that was rebuilt from the engine's state (alias `n`), because that state does not record the last event.
 */
const LACKS_LAST_EVENT = `n.state = ${JOB_STATES.indexOf('CREATED')} AND n.updatedMs <= o.updatedMs
  AND n.phase = o.phase AND n.retries = o.retries`;
const LAST_EVENT = 'state = o.state, updatedMs = o.updatedMs, errorCode = o.errorCode';

export const JOB_RESTORING: Restoring<JobTables> = {
  fromState: restoreJobs,
  olderRows: {
    jobFailures: HISTORY,
    jobTimeouts: HISTORY,
    jobPriorities: HISTORY,
    leasedJobs: HISTORY,
    keptJobResults: PRESENT,
    listenerResults: HISTORY,
    uncaughtErrors: HISTORY,
    jobs: { kind: 'history', references: { type: 'names' } },
    jobActivations: PRESENT,
  },
  trimOlderFile: (older, nowMs) =>
    endOlderRows(
      older,
      'jobs',
      IS_OPEN_JOB,
      `phase = ${JobPhase.ENDED}, state = ${CANCELED}, endedMs = ${nowMs}`,
    ),
  removeGuesses: (database) => removeGuessedWork(database, 'jobs'),
  completeRows: (database) => {
    updateFromOlder(database, 'jobs', 'createdMs = o.createdMs', 'o.createdMs < n.createdMs');
    updateFromOlder(database, 'jobs', LAST_EVENT, LACKS_LAST_EVENT);
    nameUnknownElements(database, 'jobs');
  },
};

async function restoreJobs(restoration: Restoration): Promise<void> {
  const { tables, running, nowMs } = restoration;
  await restoration.each(running.jobs, (job) => restoreJob(restoration, job));
  for await (const key of restoration.endedUnseen('jobs', IS_OPEN_JOB, running.jobs)) {
    const row = tables.jobs.find(key);
    if (row !== undefined)
      tables.jobs.change(row, { phase: JobPhase.ENDED, state: CANCELED, endedMs: nowMs });
  }
}

function restoreJob(restoration: Restoration, job: RunningJob): void {
  const { tables, nowMs } = restoration;
  const { elements, jobs } = tables;
  const { key, value, phase, createdMs } = job;
  if (jobs.find(key) === undefined) applyJob(tables, restoration.eventOf(job, 'CREATED', createdMs || nowMs));
  const row = jobs.find(key);
  if (row === undefined) return;
  // Update the job's element, because it may have been unknown when the job's row was first written.
  const element = elements.idOf(value.processDefinitionKey, elementIdOf(tables, value));
  if (row.element !== element) jobs.put(Object.assign(row, { element }));
  jobs.change(row, {
    phase: JobPhase[phase],
    retries: value.retries,
    worker: value.worker,
    deadlineMs: value.deadline > 0 ? value.deadline : null,
    retryMs: phase === 'BACKING_OFF' ? value.recurringTime : null,
    errorMessage: value.errorMessage === '' ? null : value.errorMessage,
  });
  if (value.priority !== 0) notePriority(tables, key, value.priority);
  else tables.statements.add('UPDATE jobPriorities SET priority = 0 WHERE job = ?', key);
  if (value.leaseToken !== '') noteLease(tables, key);
  noteKeptResult(tables, key, job.keptResult);
  restoreJobBasedTask(tables, job);
}
