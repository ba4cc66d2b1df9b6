/** JOB REPORT_SECRET_ERROR: a gateway could not give an activated job its secrets, so no worker has it (spec 36 §7). */
import { raiseJobIncident } from '../../behaviours/incidents/incidents.js';
import { guarded, toUpdateInstance } from '../../permissions/guarded.js';
import { limitedErrorMessage } from './error-message.js';
import { checkActivation, checkState, findJob, type KeyedJob } from './job-precondition.js';

const VERB = 'report a secret error for';

export const reportSecretError = guarded<'JOB', KeyedJob>({
  find: (processing, { key }) => findJob(processing, key, VERB),
  needs: toUpdateInstance,
  process(processing, job, { value }) {
    if (!checkState(processing, job, VERB, ['ACTIVATED'])) return;
    if (!checkActivation(processing, job, VERB, value)) return;
    const { key } = job;
    // Yielding leaves the job's retries unchanged. The incident below prevents the job from being activated again.
    processing.event('JOB', 'YIELDED', key, job.value);
    processing.respond('JOB', 'YIELDED', key, job.value);
    raiseJobIncident(
      processing,
      key,
      job.value,
      'SECRET_RESOLUTION_ERROR',
      limitedErrorMessage(value.errorMessage),
    );
  },
});
