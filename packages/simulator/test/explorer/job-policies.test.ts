/** The oracle of job policies counts a job as active for exactly as long as a worker has it. */
import { VALUE_TYPES } from '@grevy/protocol';
import { expect, test } from 'vitest';
import { checkJobPolicies } from '../../src/explorer/oracles/job-policies.js';

const JOB = VALUE_TYPES.JOB.value.create({ type: 'work' });
const POLICY = VALUE_TYPES.JOB_POLICY.value.create({ tenantId: JOB.tenantId, jobType: 'work', maxActive: 1 });

const event = (valueType, intent, key, value) => ({ recordType: 'EVENT', valueType, intent, key, value });
const activation = (jobKey) => event('JOB_BATCH', 'ACTIVATED', 9, { jobKeys: [jobKey], jobs: [JOB] });

/** Checks two activations under a limit of one, between which the first job has an event with this intent. */
function checkActivationAfter(intent) {
  const policy = event('JOB_POLICY', 'CREATED', 1, POLICY);
  checkJobPolicies([policy, activation(2), event('JOB', intent, 2, JOB), activation(3)]);
}

test.each(['COMPLETED', 'COMPLETION_KEPT', 'FAILURE_KEPT', 'ERROR_KEPT'])(
  'given a job with %s, then another job may take its slot',
  (intent) => {
    expect(() => checkActivationAfter(intent)).not.toThrow();
  },
);

test.each(['TIMEOUT_UPDATED', 'MIGRATED'])(
  'given a job with %s, then it still occupies its slot',
  (intent) => {
    expect(() => checkActivationAfter(intent)).toThrow('an activation respects maxActive');
  },
);
