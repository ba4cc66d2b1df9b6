/** JOB TIME_OUT: a worker did not report in time (spec 13 §3.6). */
import { jobPolicyName, keyToText } from '@grevy/protocol';
import { failWithoutRetries } from '../../behaviours/incidents/incidents.js';
import { publishWork } from '../../behaviours/jobs/jobs.js';
import { timeoutPolicyOf } from '../../job-policies/timeouts.js';
import type { Job } from '../../state/job.js';
import type { CommandHandler } from '../handler.js';

export const timeOutJob: CommandHandler<'JOB'> = {
  process(processing, { key }) {
    const job = processing.state.jobs.get(key);
    if (job?.state !== 'ACTIVATED' || job.value.deadline >= processing.now) {
      processing.reject(
        'NOT_FOUND',
        `Expected to time out activated job with key '${keyToText(key)}', but ${whyNot(job)}`,
      );
      return;
    }
    processing.event('JOB', 'TIMED_OUT', key, job.value);
    const policy = timeoutPolicyOf(processing.state, job.value);
    const { state, policyState } = processing.state.jobs.getOrThrow(key);
    if (policy === undefined || state === 'SUSPENDED' || policyState.timeouts < policy.maxTimeouts)
      return publishWork(processing, job.value);
    const errorMessage =
      `The job has timed out as often as the job policy '${jobPolicyName(policy)}' allows (maxTimeouts: ${policy.maxTimeouts}). ` +
      `Check whether its worker crashes or needs a longer timeout.`;
    failWithoutRetries(processing, key, job.value, errorMessage);
  },
};

function whyNot(job: Job | undefined): string {
  if (job === undefined) return 'no such job was found';
  switch (job.state) {
    case 'ACTIVATED':
      return 'it has not timed out';
    case 'ACTIVATABLE':
    case 'SUSPENDED':
      return 'it must be activated first';
    case 'FAILED':
      return 'it is marked as failed and is not activated';
    case 'ERROR_THROWN':
      return 'it has thrown an error and is not activated';
    case 'COMPLETION_KEPT':
    case 'FAILURE_KEPT':
    case 'ERROR_KEPT':
      return 'its worker has reported a result';
  }
}
