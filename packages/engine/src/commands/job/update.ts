/** JOB UPDATE: changes the retries, the timeout and the priority of a job, all or nothing (spec 30 §11, spec 36 §3). */
import { keyToText } from '@grevy/protocol';
import { checkLeaseIfSent } from '../../behaviours/jobs/job-leases.js';
import { Rejection } from '../../kernel/rejection.js';
import { guarded, toUpdateInstance } from '../../permissions/guarded.js';
import { unmetExpectation } from '../expected-fields.js';
import { findJob, type KeyedJob } from './job-precondition.js';
import { findJobForRetries } from './update-retries.js';
import { checkActivated, findJobForTimeout } from './update-timeout.js';

export const updateJob = guarded<'JOB', KeyedJob>({
  find(processing, { key, value: { changedAttributes, retries } }) {
    if (changedAttributes.includes('retries')) return findJobForRetries(processing, key, retries);
    if (changedAttributes.includes('timeout')) return findJobForTimeout(processing, key);
    if (changedAttributes.includes('priority')) return findJob(processing, key, 'update');
    return new Rejection(
      'INVALID_ARGUMENT',
      `Expected to update the retries or the timeout of job with key '${keyToText(key)}', but neither was given`,
    );
  },
  needs: toUpdateInstance,
  process(processing, job, { value }) {
    const { changedAttributes, retries, timeout, priority } = value;
    const changesRetries = changedAttributes.includes('retries');
    const changesTimeout = changedAttributes.includes('timeout');
    const changesPriority = changedAttributes.includes('priority');
    if (!checkLeaseIfSent(processing, job, 'update', value)) return;
    if (changesTimeout && !checkActivated(processing, job)) return;

    const { key } = job;
    const unmet = unmetExpectation(`job with key '${keyToText(key)}'`, {
      expected: value.expected,
      stored: job.value,
      requested: changesPriority ? value : {},
    });
    if (unmet !== undefined) return processing.rejectWith(unmet);

    let updated = job.value;
    if (changesRetries) {
      updated = { ...updated, retries };
      processing.event('JOB', 'RETRIES_UPDATED', key, updated);
    }
    if (changesTimeout) {
      updated = { ...updated, deadline: processing.now + timeout };
      processing.event('JOB', 'TIMEOUT_UPDATED', key, updated);
    }
    if (changesPriority) {
      updated = { ...updated, priority };
      processing.event('JOB', 'PRIORITY_UPDATED', key, updated);
    }
    updated = { ...updated, changedAttributes };
    processing.event('JOB', 'UPDATED', key, updated);
    processing.respond('JOB', 'UPDATED', key, updated);
  },
});
