/** JOB UPDATE_TIMEOUT: moves the deadline of an activated job, counted from now (spec 13 §3.7). */
import { keyToText, type Key } from '@grevy/protocol';
import { checkLeaseIfSent } from '../../behaviours/jobs/job-leases.js';
import type { Processing } from '../../kernel/processing.js';
import { notFound, Rejection } from '../../kernel/rejection.js';
import { guarded, toUpdateInstance } from '../../permissions/guarded.js';
import { findJob, type KeyedJob } from './job-precondition.js';

export const updateJobTimeout = guarded<'JOB', KeyedJob>({
  find: (processing, { key }) => findJobForTimeout(processing, key),
  needs: toUpdateInstance,
  process(processing, job, { value }) {
    if (!checkLeaseIfSent(processing, job, 'update', value)) return;
    if (!checkActivated(processing, job)) return;
    const updated = { ...job.value, deadline: processing.now + value.timeout };
    processing.event('JOB', 'TIMEOUT_UPDATED', job.key, updated);
    processing.respond('JOB', 'TIMEOUT_UPDATED', job.key, updated);
  },
});

export function findJobForTimeout(processing: Processing, key: Key): KeyedJob | Rejection {
  const job = findJob(processing, key, 'update');
  if (!(job instanceof Rejection)) return job;
  return notFound(`Expected to update job deadline with key '${keyToText(key)}', but no such job was found`);
}

/** Returns whether the job has a deadline to move, and rejects the command if it has none. */
export function checkActivated(processing: Processing, job: KeyedJob): boolean {
  if (job.state === 'ACTIVATED') return true;
  processing.rejectAndRespond(
    'INVALID_STATE',
    `Expected to update the timeout of job with key '${keyToText(job.key)}', but it is not active`,
  );
  return false;
}
