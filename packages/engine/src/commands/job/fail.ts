/** JOB FAIL: a worker could not do the job (spec 13 §3.2). */
import { NO_RETRIES_ERROR_TYPES, type Key, type ValueOf } from '@grevy/protocol';
import { publishWork } from '../../behaviours/jobs.js';
import { mergeLocal } from '../../behaviours/variables.js';
import type { Processing } from '../../kernel/processing.js';
import { guarded, toUpdateInstance } from '../../permissions/guarded.js';
import { NO_PATHS } from '../../state/element-paths.js';
import { limitedErrorMessage } from './error-message.js';
import { checkState, findJob, REPORTABLE_STATES, type KeyedJob } from './job-precondition.js';

export const failJob = guarded<'JOB', KeyedJob>({
  find: (processing, { key }) => findJob(processing, key, 'fail', 'cancel'),
  needs: toUpdateInstance,
  process(processing, job, { value, timestamp }) {
    if (!checkState(processing, job, 'fail', REPORTABLE_STATES)) return;
    const { key } = job;
    const { retries, retryBackoff, variables } = value;
    const backsOff = retries > 0 && retryBackoff > 0;
    const failed = {
      ...job.value,
      retries,
      retryBackoff,
      variables,
      errorMessage: limitedErrorMessage(value.errorMessage),
      recurringTime: backsOff ? timestamp + retryBackoff : job.value.recurringTime,
    };
    processing.event('JOB', 'FAILED', key, failed);
    processing.respond('JOB', 'FAILED', key, failed);
    mergeLocal(processing, failed.elementInstanceKey, failed, variables);
    if (retries <= 0) {
      raiseNoRetriesIncident(processing, key, failed);
    } else if (backsOff) {
      processing.afterCommit({ kind: 'due-date', dueDate: failed.recurringTime });
    } else {
      publishWork(processing, key, { ...failed, variables: job.value.variables });
    }
  },
});

function raiseNoRetriesIncident(processing: Processing, jobKey: Key, job: ValueOf<'JOB'>): void {
  processing.newEvent('INCIDENT', 'CREATED', {
    errorType: NO_RETRIES_ERROR_TYPES[job.jobKind],
    errorMessage: job.errorMessage === '' ? 'No more retries left.' : job.errorMessage,
    bpmnProcessId: job.bpmnProcessId,
    processDefinitionKey: job.processDefinitionKey,
    processInstanceKey: job.processInstanceKey,
    elementId: job.elementId,
    elementInstanceKey: job.elementInstanceKey,
    jobKey,
    variableScopeKey: job.elementInstanceKey,
    tenantId: job.tenantId,
    ...NO_PATHS,
  });
}
