/** JOB UPDATE: changes the retries and the timeout of a job, both or nothing (spec 30 §11). */
import { keyToText } from '@grevy/protocol';
import { Rejection } from '../../kernel/rejection.js';
import { guarded, toUpdateInstance } from '../../permissions/guarded.js';
import type { KeyedJob } from './job-precondition.js';
import { findJobForRetries } from './update-retries.js';
import { checkActivated, findJobForTimeout } from './update-timeout.js';

export const updateJob = guarded<'JOB', KeyedJob>({
  find(processing, { key, value: { changedAttributes, retries } }) {
    if (changedAttributes.includes('retries')) return findJobForRetries(processing, key, retries);
    if (changedAttributes.includes('timeout')) return findJobForTimeout(processing, key);
    return new Rejection(
      'INVALID_ARGUMENT',
      `Expected to update the retries or the timeout of job with key '${keyToText(key)}', but neither was given`,
    );
  },
  needs: toUpdateInstance,
  process(processing, job, { value: { changedAttributes, retries, timeout } }) {
    const changesRetries = changedAttributes.includes('retries');
    const changesTimeout = changedAttributes.includes('timeout');
    if (changesTimeout && !checkActivated(processing, job)) return;

    const { key } = job;
    let updated = job.value;
    if (changesRetries) {
      updated = { ...updated, retries };
      processing.event('JOB', 'RETRIES_UPDATED', key, updated);
    }
    if (changesTimeout) {
      updated = { ...updated, deadline: processing.now + timeout };
      processing.event('JOB', 'TIMEOUT_UPDATED', key, updated);
    }
    updated = { ...updated, changedAttributes };
    processing.event('JOB', 'UPDATED', key, updated);
    processing.respond('JOB', 'UPDATED', key, updated);
  },
});
