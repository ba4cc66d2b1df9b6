/** JOB YIELD: an activated job reached no worker, and becomes available to polls again (spec 13 §3.6, §5). */
import { notifyJobsAvailable } from '../../behaviours/jobs/jobs.js';
import type { CommandHandler } from '../handler.js';
import { checkActivation, checkState, noSuchJob } from './job-precondition.js';

export const yieldJob: CommandHandler<'JOB'> = {
  process(processing, { key, value }) {
    const job = processing.state.jobs.get(key);
    if (job === undefined) return processing.rejectWith(noSuchJob(key, 'yield'));
    if (!checkState(processing, { ...job, key }, 'yield', ['ACTIVATED'])) return;
    if (!checkActivation(processing, { ...job, key }, 'yield', value)) return;
    processing.event('JOB', 'YIELDED', key, job.value);
    processing.respond('JOB', 'YIELDED', key, job.value);
    notifyJobsAvailable(processing, job.value.type, job.value.tenantId);
  },
};
