/**
 * Handles JOB_PERMIT REPORT and GRANT (spec 38 §4). With REPORT, a partition asks the coordinating partition for permits to
 * activate jobs. With GRANT, it receives them. The coordinating partition needs neither command for its own permits.
 */
import {
  EMPTY_PERMIT_LEDGER,
  JOB_POLICY_PARTITION_ID,
  NO_KEY,
  permitBalance,
  VALUE_TYPES,
  type JobPermitValue,
  type JobPolicyValue,
  type JobValue,
  type Key,
  type PermitBalance,
  type PermitLedger,
} from '@grevy/protocol';
import { otherPartitions } from '../../behaviours/partitions/command-distribution.js';
import { notifyJobsAvailable } from '../../behaviours/jobs/jobs.js';
import { currentPartitionCount } from '../../behaviours/partitions/partitions.js';
import { sendAfterBatch } from '../../delivery/addressed-command.js';
import {
  allocated,
  balanceOf,
  freeSlots,
  nextAllocationMs,
  withRefund,
  withReport,
} from '../../job-policies/ledger.js';
import { QueueView } from '../../job-policies/queue-view.js';
import type { Processing } from '../../kernel/processing.js';
import { queueIdOf, unusedPermits } from '../../state/job-policies.js';
import type { CommandHandler } from '../handler.js';

const { value: permitValue } = VALUE_TYPES.JOB_PERMIT;

export const reportPermits = handlerOf(receiveReport);
export const grantPermits = handlerOf(receiveGrant);

function handlerOf(receive: typeof receiveReport): CommandHandler<'JOB_PERMIT'> {
  return {
    process(processing, { value }) {
      const { jobPolicies } = processing.state;
      const policy = jobPolicies.withLimitKey(value.limitKey);
      if (policy === undefined)
        return processing.reject(
          'NOT_FOUND',
          'Expected the job policy to have a limit, but it has been lifted',
        );
      receive(processing, policy, value);
      jobPolicies.changedQueueIds.add(queueIdOf(policy));
    },
  };
}

export function sendReport(
  processing: Processing,
  policy: JobPolicyValue,
  report: Pick<JobPermitValue, 'balance'> & Partial<JobPermitValue>,
): void {
  const value = permitValue.create({ ...report, limitKey: policy.limitKey });
  processing.event('JOB_PERMIT', 'REPORTED', NO_KEY, value);
  const partitionId = JOB_POLICY_PARTITION_ID;
  if (processing.environment.partitionId !== partitionId)
    return sendAfterBatch(processing, { partitionId, valueType: 'JOB_PERMIT', intent: 'REPORT', value });
  receiveReport(processing, policy, value);
  for (const other of value.requestsReply ? otherPartitions(processing) : []) {
    const known =
      balanceOf(ledgerOf(processing, policy), other) ?? permitBalance.create({ partitionId: other });
    sendGrant(processing, policy, known, true);
  }
}

/** If an activated job has reached no worker, subtracts that activation from the rate limits that have counted it. */
export function refundActivation(processing: Processing, jobKey: Key, job: JobValue): void {
  const { state, now } = processing;
  const activation = state.jobPolicies.recentActivations.take(jobKey);
  const queue = state.jobPolicies.queueOf(job);
  if (activation === undefined || queue === undefined) return;
  const view = new QueueView(state, queue, now);
  for (const policy of view.limits.filter(({ limitKey }) => activation.limitKeys.includes(limitKey))) {
    const balance = view.reportOf(policy, true);
    if (balance !== undefined)
      sendReport(processing, policy, { balance, refundedActivationMs: activation.timeMs });
  }
}

export function allocateIfDue(processing: Processing, policy: JobPolicyValue): void {
  const ledger = ledgerOf(processing, policy);
  if (nextAllocationMs(ledger, policy, processing.now) <= processing.now)
    allocate(processing, policy, ledger);
}

function receiveReport(
  processing: Processing,
  policy: JobPolicyValue,
  { balance, requestsReply, refundedActivationMs }: JobPermitValue,
): void {
  const reported = withReport(ledgerOf(processing, policy), policy, balance, processing.now);
  const ledger = withRefund(reported, policy, refundedActivationMs, processing.now);
  const isComplete = ledger.isComplete || ledger.balances.length >= currentPartitionCount(processing);
  allocate(processing, policy, { ...ledger, isComplete }, requestsReply ? balance.partitionId : undefined);
}

function allocate(
  processing: Processing,
  policy: JobPolicyValue,
  before: PermitLedger,
  replyTo?: number,
): void {
  const ledger = allocated(before, policy, processing.now);
  processing.event(
    'JOB_PERMIT',
    'ALLOCATED',
    NO_KEY,
    permitValue.create({ limitKey: policy.limitKey, ledger }),
  );
  const isOverLimit = freeSlots(ledger, policy) < 0;
  for (const balance of ledger.balances) {
    // If the policy's limit is exceeded, revoke the partition's unused permits. They stay in the ledger until the partition
    // reports whether it has used them in the meantime.
    if (isOverLimit && unusedPermits(balance) > 0)
      sendGrant(processing, policy, { ...balance, settled: balance.granted });
    else if (!before.balances.includes(balance) || balance.partitionId === replyTo)
      sendGrant(processing, policy, balance);
  }
}

function sendGrant(
  processing: Processing,
  policy: JobPolicyValue,
  balance: PermitBalance,
  requestsReply = false,
): void {
  const { partitionId } = balance;
  const value = permitValue.create({ limitKey: policy.limitKey, balance, requestsReply });
  if (partitionId === processing.environment.partitionId) receiveGrant(processing, policy, value);
  else sendAfterBatch(processing, { partitionId, valueType: 'JOB_PERMIT', intent: 'GRANT', value });
}

function receiveGrant(
  processing: Processing,
  { jobType, tenantId }: JobPolicyValue,
  grant: JobPermitValue,
): void {
  processing.event('JOB_PERMIT', 'GRANTED', NO_KEY, grant);
  if (unusedPermits(grant.balance) > 0) notifyJobsAvailable(processing, jobType, tenantId);
}

function ledgerOf({ state }: Processing, { limitKey }: JobPolicyValue): PermitLedger {
  return state.jobPolicies.ledgers.get(limitKey) ?? EMPTY_PERMIT_LEDGER;
}
