/** JOB UPDATE_RETRIES: gives a job new retries; it does not make a failed job activatable (spec 13 §3.4). */
import { keyToText, type Key } from '@grevy/protocol';
import { checkLeaseIfSent } from '../../behaviours/jobs/job-leases.js';
import type { Processing } from '../../kernel/processing.js';
import { Rejection } from '../../kernel/rejection.js';
import { guarded, toUpdateInstance } from '../../permissions/guarded.js';
import { findJob, type KeyedJob } from './job-precondition.js';

export const updateJobRetries = guarded<'JOB', KeyedJob>({
  find: (processing, { key, value }) => findJobForRetries(processing, key, value.retries),
  needs: toUpdateInstance,
  process(processing, job, { value }) {
    if (!checkLeaseIfSent(processing, job, 'update retries for', value)) return;
    const updated = { ...job.value, retries: value.retries };
    processing.event('JOB', 'RETRIES_UPDATED', job.key, updated);
    processing.respond('JOB', 'RETRIES_UPDATED', job.key, updated);
  },
});

/** Returns the job, or a rejection if it is not found or `retries` is not positive. */
export function findJobForRetries(processing: Processing, key: Key, retries: number): KeyedJob | Rejection {
  if (retries >= 1) return findJob(processing, key, 'update retries for');
  return new Rejection(
    'INVALID_ARGUMENT',
    `Expected to update retries for job with key '${keyToText(key)}' with a positive amount of retries, ` +
      `but the amount given was '${retries}'`,
  );
}
