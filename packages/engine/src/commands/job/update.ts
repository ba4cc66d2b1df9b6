/** JOB UPDATE: changes the retries, the timeout and the priority of a job, all or nothing (spec 30 §11, spec 36 §3). */
import { keyToText, upgradeNotFinishedMessage } from '@grevy/protocol';
import { checkLeaseIfSent } from '../../behaviours/jobs/job-leases.js';
import { Rejection } from '../../kernel/rejection.js';
import { guarded, toUpdateInstance } from '../../permissions/guarded.js';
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
    // During a rolling upgrade, a command is normally rejected if it sets a field that older brokers lack. A priority of 0 equals
    // the field's default and so would not count as set. The feature level is therefore checked here.
    if (changesPriority && !processing.state.featureLevel.has('ENGINE_OF_8_10'))
      return processing.rejectAndRespond('INVALID_STATE', upgradeNotFinishedMessage('The priority of a job'));
    if (!checkLeaseIfSent(processing, job, 'update', value)) return;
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
    if (changesPriority) {
      updated = { ...updated, priority };
      processing.event('JOB', 'PRIORITY_UPDATED', key, updated);
    }
    updated = { ...updated, changedAttributes };
    processing.event('JOB', 'UPDATED', key, updated);
    processing.respond('JOB', 'UPDATED', key, updated);
  },
});
