/** JOB_BATCH ACTIVATE: a worker asks for jobs of a type (spec 13 §4). */
import { isKey, keyToText, type Key, type ValueOf } from '@grevy/protocol';
import { businessIdOfJob } from '../../behaviours/instances/business-ids.js';
import { raiseJobIncident } from '../../behaviours/incidents/incidents.js';
import { newLeaseToken } from '../../behaviours/jobs/job-leases.js';
import { notifyJobsAvailable, secretPlacesOfJob, variablesOfJob } from '../../behaviours/jobs/jobs.js';
import { admissionOf, pollQueues, tenantsOf } from '../../job-policies/polled-queues.js';
import { isOnLastAttempt } from '../../job-policies/timeouts.js';
import type { Processing } from '../../kernel/processing.js';
import { MAX_COUNTED_SKIPPED_JOBS } from '../../limits.js';
import type { Job } from '../../state/job.js';
import type { CommandHandler } from '../handler.js';
import { JobBatchSize, largestFormBytes } from './job-batch-size.js';

type JobBatch = ValueOf<'JOB_BATCH'>;

export const activateJobs: CommandHandler<'JOB_BATCH'> = {
  // This handler checks permissions itself: `collectJobs` leaves out the jobs of processes that the sender may not update.
  comparesPermissions: true,
  process(processing, { value, timestamp }) {
    const violation = requestViolation(value);
    if (violation !== undefined) {
      processing.rejectAndRespond('INVALID_ARGUMENT', `Expected to activate job batch with ${violation}`);
      return;
    }
    const key = processing.newKey();
    const collected = collectJobs(processing, value, timestamp);
    if (collected.jobs.length === 0 && collected.tooLarge !== undefined) {
      raiseTooLargeIncident(processing, collected.tooLarge);
    }
    const activated = {
      ...value,
      jobKeys: collected.keys,
      jobs: collected.jobs,
      businessIds: collected.businessIds.some((each) => each !== '') ? collected.businessIds : [],
      rootProcessInstanceKeys: value.fetchesBusinessIds ? rootsOf(processing, collected.jobs) : [],
      truncated: collected.tooLarge !== undefined,
      isLastAttempt: collected.isLastAttempt === true,
      isDrained: value.reportsDrained && collected.isDrained === true,
    };
    processing.event('JOB_BATCH', 'ACTIVATED', key, activated);
    processing.respond('JOB_BATCH', 'ACTIVATED', key, activated);
    if (!value.withLease) countSkippedJobs(processing, value);
  },
};

function countSkippedJobs(processing: Processing, request: JobBatch): void {
  const count = processing.state.activatableJobs.countLeased(
    request.type,
    tenantsOf(request),
    MAX_COUNTED_SKIPPED_JOBS,
  );
  if (count > 0) processing.afterCommit({ kind: 'jobs-skipped', jobType: request.type, count });
}

/** Returns the root instance of each job, or an empty list if every job belongs to a root instance, as most do. */
function rootsOf({ state }: Processing, jobs: readonly ValueOf<'JOB'>[]): readonly Key[] {
  const roots = jobs.map(({ processInstanceKey }) => state.rootOf(processInstanceKey));
  return jobs.some(({ processInstanceKey }, index) => processInstanceKey !== roots[index]) ? roots : [];
}

function requestViolation({ type, maxJobsToActivate, timeout }: JobBatch): string | undefined {
  if (maxJobsToActivate < 1) {
    return `max jobs to activate to be greater than zero, but it was '${maxJobsToActivate}'`;
  }
  if (timeout < 1) return `timeout to be greater than zero, but it was '${timeout}'`;
  if (type === '') return 'type to be present, but it was blank';
  return undefined;
}

interface LargeJob {
  readonly key: Key;
  readonly job: ValueOf<'JOB'>;
}

interface CollectedJobs {
  readonly keys: readonly Key[];
  readonly jobs: readonly ValueOf<'JOB'>[];
  /** The business id of each job. The list is empty unless the request asks for the ids. */
  readonly businessIds: readonly string[];
  /** The job at which collecting stopped because the batch would have become too large. */
  readonly tooLarge: LargeJob | undefined;
  readonly isLastAttempt?: true;
  readonly isDrained?: true;
}

/** Collects the jobs to activate, by priority and then by key. A job that becomes activatable again keeps its old position. */
function collectJobs(processing: Processing, request: JobBatch, requestedAt: number): CollectedJobs {
  const { state, batch, environment } = processing;
  const keys: Key[] = [];
  const jobs: ValueOf<'JOB'>[] = [];
  const businessIds: string[] = [];
  const processIds = processing.permittedProcessIds('UPDATE_PROCESS_INSTANCE');
  if (processIds?.length === 0) return { keys, jobs, businessIds, tooLarge: undefined };
  const size = new JobBatchSize(request, batch.freeBytes, environment.limits.maxBatchBytes);
  const worker = {
    processIds,
    withLease: request.withLease,
    skipsLastAttempts: request.lastAttempts === 'SKIPPED',
  };
  const budget = pollQueues(state, request, worker, processing.now);
  const isAdmitted = admissionOf(budget, processIds);
  const goesAlone = (job: Job) => request.lastAttempts !== 'MIXED' && isOnLastAttempt(state, job);
  let skippedLastAttempts = 0;
  const admits = (job: Job) => {
    if (!isAdmitted(job)) return false;
    if (!goesAlone(job) || (request.lastAttempts === 'ALONE' && jobs.length === 0)) return true;
    skippedLastAttempts += 1;
    return false;
  };
  for (const key of state.activatableJobs.keysFor(
    request.type,
    tenantsOf(request),
    request.withLease,
    state.jobPolicies.isInUse ? admits : undefined,
  )) {
    if (jobs.length >= request.maxJobsToActivate) return { keys, jobs, businessIds, tooLarge: undefined };
    const job = isKey(key) ? state.jobs.get(key) : undefined;
    if (job === undefined || !isKey(key) || state.isBanned(job.value.processInstanceKey)) continue;
    if (processIds?.includes(job.value.bpmnProcessId) === false) continue;
    const value = {
      ...job.value,
      deadline: requestedAt + request.timeout,
      worker: request.worker,
      variables: variablesOfJob(state, job.value, request.variables),
      secretPlaces: secretPlacesOfJob(state, job.value, request.variables),
      leaseToken: request.withLease ? newLeaseToken(processing, jobs.length) : '',
    };
    const businessId = request.fetchesBusinessIds ? businessIdOfJob(state, key, value) : undefined;
    if (!size.take(value, businessId)) return { keys, jobs, businessIds, tooLarge: { key, job: value } };
    if (budget !== undefined) {
      const policies = budget.governing(value);
      budget.take(policies);
      state.jobPolicies.recentActivations.add(key, policies, processing.now);
    }
    keys.push(key);
    jobs.push(value);
    if (businessId !== undefined) businessIds.push(businessId);
    if (goesAlone(job)) return { keys, jobs, businessIds, tooLarge: undefined, isLastAttempt: true };
  }
  // A gateway takes a batch that is not full to mean that no jobs are left. So if jobs were skipped, notify the gateways that
  // jobs are still available.
  if (skippedLastAttempts > 0 && jobs.length > 0) notifyJobsAvailable(processing, request.type);
  return { keys, jobs, businessIds, tooLarge: undefined, isDrained: true };
}

function raiseTooLargeIncident(processing: Processing, { key, job }: LargeJob): void {
  const message =
    `The job with key '${keyToText(key)}' can not be activated, because with ${prettySize(largestFormBytes(job))} it is larger ` +
    `than the configured message size (per default is 4 MB). ` +
    `Try to reduce the size by reducing the number of fetched variables or modifying the variable values.`;
  raiseJobIncident(processing, key, job, 'MESSAGE_SIZE_EXCEEDED', message);
}

/** Formats a size in binary multiples with one decimal, such as `512 B` or `4.0 MB`. */
function prettySize(sizeBytes: number): string {
  if (sizeBytes < 1024) return `${sizeBytes} B`;
  let value = sizeBytes / 1024;
  for (const unit of ['KB', 'MB']) {
    if (value < 1024) return `${value.toFixed(1)} ${unit}`;
    value /= 1024;
  }
  return `${value.toFixed(1)} GB`;
}
