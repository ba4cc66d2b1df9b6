/** JOB_POLICY SET, PAUSE, RESUME and DELETE (spec 38 §1). The first partition distributes the resulting policy, as SET or DELETE. */
import { jobPolicyName, NO_KEY, type CommandIntentOf, type JobPolicyValue, type Key } from '@grevy/protocol';
import {
  acknowledgeDistribution,
  distribute,
  isDistributed,
} from '../../behaviours/partitions/command-distribution.js';
import { notifyJobsAvailable } from '../../behaviours/jobs/jobs.js';
import type { Processing } from '../../kernel/processing.js';
import {
  MAX_JOB_POLICIES_PER_PROCESS,
  MAX_JOB_POLICIES_PER_TENANT,
  MAX_JOB_POLICIES_PER_TYPE,
} from '../../limits.js';
import {
  emptyPolicy,
  hasLimit,
  isEmptyPolicy,
  queueIdOf,
  type JobPolicies,
} from '../../state/job-policies.js';
import { unmetExpectation } from '../expected-fields.js';
import type { CommandHandler } from '../handler.js';

type Change = Exclude<CommandIntentOf<'JOB_POLICY'>, 'CONFIGURE'>;

export function changeJobPolicy(change: Change): CommandHandler<'JOB_POLICY'> {
  return {
    process(processing, command) {
      const { key, value } = command;
      if (isDistributed(processing, command)) {
        if (processing.state.jobPolicies.hasApplied(key))
          processing.reject('ALREADY_EXISTS', 'This change of a job policy has been applied before');
        else writeChange(processing, change, key, value);
        acknowledgeDistribution(processing, command);
      } else if (isAccepted(processing, change, value)) {
        const unmet = unmetExpectation(`the job policy '${jobPolicyName(value)}'`, {
          expected: value.expected,
          stored: processing.state.jobPolicies.find(value) ?? emptyPolicy(value),
          requested: value,
        });
        if (unmet !== undefined) return processing.rejectWith(unmet);
        processing.respond('JOB_POLICY', ...changeEverywhere(processing, change, { ...value, expected: '' }));
      }
    },
  };
}

/**
 * Applies a change of a job policy, and distributes it to the other partitions.
 * @returns the intent, key and value of the event
 */
export function changeEverywhere(processing: Processing, change: Change, given: JobPolicyValue) {
  const key = processing.newKey();
  const stored = processing.state.jobPolicies.find(given) ?? emptyPolicy(given);
  const value = changed(stored, change, given, key);
  const intent = change === 'DELETE' || isEmptyPolicy(value) ? 'DELETE' : 'SET';
  const event = writeChange(processing, intent, key, value);
  distribute(processing, key, {
    valueType: 'JOB_POLICY',
    intent,
    commandValue: { type: 'JOB_POLICY', value },
  });
  return [event, key, value] as const;
}

function changed(stored: JobPolicyValue, change: Change, given: JobPolicyValue, key: Key): JobPolicyValue {
  if (change === 'DELETE') return stored;
  if (change !== 'SET') return { ...stored, paused: change === 'PAUSE' };
  const limitKey = hasLimit(stored) ? stored.limitKey : key;
  const { paused } = given.keepsPause ? stored : given;
  return { ...given, paused, keepsPause: false, limitKey: hasLimit(given) ? limitKey : NO_KEY };
}

function writeChange(processing: Processing, change: Change, key: Key, value: JobPolicyValue) {
  const isNew = processing.state.jobPolicies.find(value) === undefined;
  const event = change === 'DELETE' ? 'DELETED' : isNew ? 'CREATED' : 'UPDATED';
  processing.event('JOB_POLICY', event, key, value);
  notifyJobsAvailable(processing, value.jobType);
  return event;
}

/** Returns whether the change is allowed, and rejects the command if it is not. */
function isAccepted(processing: Processing, change: Change, value: JobPolicyValue): boolean {
  const { jobPolicies } = processing.state;
  const expected = `Expected to ${change.toLowerCase()} the job policy '${jobPolicyName(value)}'`;
  const isOwnTenant = processing.isAuthorizedFor(value.tenantId);
  if (isOwnTenant && jobPolicies.find(value) !== undefined) return true;
  if (!isOwnTenant || change === 'RESUME' || change === 'DELETE') {
    processing.rejectAndRespond('NOT_FOUND', `${expected}, but no such policy was found`);
    return false;
  }
  const limit = reachedLimit(jobPolicies, value);
  if (limit === undefined) return true;
  processing.rejectAndRespond(
    'INVALID_STATE',
    `${expected}, but its ${limit} policies already. Delete one first`,
  );
  return false;
}

function reachedLimit(policies: JobPolicies, added: JobPolicyValue): string | undefined {
  if (policies.countOfTenant(added.tenantId) >= MAX_JOB_POLICIES_PER_TENANT)
    return `tenant has ${MAX_JOB_POLICIES_PER_TENANT}`;
  // A policy that covers a job type in all processes is exempt from the limits below. Otherwise, policies for single processes
  // could use up those limits, and the general policy could no longer be added.
  if (added.bpmnProcessId === '') return undefined;
  if (policies.countOfProcess(added) >= MAX_JOB_POLICIES_PER_PROCESS)
    return `process has ${MAX_JOB_POLICIES_PER_PROCESS}`;
  const isTypeFull = policies.ofType(queueIdOf(added)).length >= MAX_JOB_POLICIES_PER_TYPE;
  return isTypeFull ? `job type has ${MAX_JOB_POLICIES_PER_TYPE}` : undefined;
}
