/** JOB_RECOVERY RETRY, RELEASE and CONTINUE: make jobs available before their backoff or their timeout has passed (spec 38 §5). */
import { estimateRecordSize, type JobRecoveryValue, type Key, keyToText, NO_KEY } from '@grevy/protocol';
import { notifyJobsAvailable } from '../../behaviours/jobs/jobs.js';
import type { Processing } from '../../kernel/processing.js';
import { notFound, Rejection } from '../../kernel/rejection.js';
import { JOB_RECOVERY_STEP } from '../../limits.js';
import { findProcessInstance } from '../../permissions/find-process-instance.js';
import { guarded, type NeededPermission, toUpdateInstance } from '../../permissions/guarded.js';
import type { Job } from '../../state/job.js';
import type { CommandHandler } from '../handler.js';
import { findJob } from '../job/job-precondition.js';
import { candidatesOf } from './candidates.js';

/**
 * Starts a job recovery. If the command names a job or a process instance by key, the sender needs permission to update it. If
 * the command names neither, it is accepted, and jobs that the sender may not update are skipped.
 */
export const startJobRecovery = guarded<'JOB_RECOVERY', readonly NeededPermission[]>({
  find(processing, { value: { jobKey, processInstanceKey } }) {
    if (jobKey !== NO_KEY) {
      const job = findJob(processing, jobKey, 'retry');
      return job instanceof Rejection ? job : toUpdateInstance(job);
    }
    if (processInstanceKey === NO_KEY) return [];
    const instance = findProcessInstance(processing, processInstanceKey);
    if (instance !== undefined) return toUpdateInstance(instance);
    return notFound(
      `Expected to retry process instance with key '${keyToText(processInstanceKey)}', but no such process instance was found`,
    );
  },
  needs: (needed) => needed,
  process(processing, _needed, { intent, value }) {
    const key = processing.newKey();
    const processIds = processing.permittedProcessIds('UPDATE_PROCESS_INSTANCE');
    processing.awaitResult(key, []);
    step(processing, key, {
      ...value,
      isRelease: intent === 'RELEASE',
      permittedTenantIds: processing.authorizedTenants,
      permitsAllProcesses: processIds === undefined,
      permittedProcessIds: processIds ?? [],
    });
  },
});

export const continueJobRecovery: CommandHandler<'JOB_RECOVERY'> = {
  process: (processing, { key, value }) => step(processing, key, value),
};

function step(processing: Processing, key: Key, recovery: JobRecoveryValue): void {
  const { state } = processing;
  const announcedTypes = new Set<string>();
  const deadlines = new Map(recovery.confirmedJobs.map(({ jobKey, deadline }) => [jobKey, deadline]));
  let examined = 0;
  let { count } = recovery;
  for (const { jobKey, cursor } of candidatesOf(state, recovery, key)) {
    const job = state.jobs.get(jobKey);
    const isChanged =
      job !== undefined &&
      isSelected(job, recovery) &&
      (deadlines.size === 0 || deadlines.get(jobKey) === job.value.deadline) &&
      !state.isBanned(job.value.processInstanceKey);
    if (++examined > JOB_RECOVERY_STEP.examinedJobs || (isChanged && !hasCapacityFor(processing, job)))
      return processing.followUpInNextBatch('JOB_RECOVERY', 'CONTINUE', key, { ...recovery, cursor, count });
    if (!isChanged) continue;
    processing.event('JOB', recovery.isRelease ? 'YIELDED' : 'RECURRED_AFTER_BACKOFF', jobKey, job.value);
    count += 1;
    if (!announcedTypes.has(job.value.type)) notifyJobsAvailable(processing, job.value.type);
    announcedTypes.add(job.value.type);
  }
  const finished = { ...recovery, cursor: [], confirmedJobs: [], count };
  processing.event('JOB_RECOVERY', 'FINISHED', key, finished);
  const awaited = processing.takeAwaitedResult(key);
  if (awaited !== undefined)
    processing.respondTo(awaited.requestId, 'JOB_RECOVERY', 'FINISHED', key, finished);
}

function isSelected({ state, backingOff, value }: Job, recovery: JobRecoveryValue): boolean {
  const { jobType, bpmnProcessId, tenantId } = recovery;
  return (
    (recovery.isRelease ? state === 'ACTIVATED' && value.worker === recovery.worker : backingOff) &&
    (jobType === '' || jobType === value.type) &&
    (bpmnProcessId === '' || bpmnProcessId === value.bpmnProcessId) &&
    (tenantId === '' || tenantId === value.tenantId) &&
    recovery.permittedTenantIds.includes(value.tenantId) &&
    (recovery.permitsAllProcesses || recovery.permittedProcessIds.includes(value.bpmnProcessId))
  );
}

/**
 * Whether the current record batch has room to change another job. The first job is always allowed. After that, half of the batch
 * is kept free for the record that concludes this step of the recovery.
 */
function hasCapacityFor({ batch, environment }: Processing, { value }: Job): boolean {
  const { length } = batch.records;
  const bytes = estimateRecordSize({ valueType: 'JOB', value, rejectionReason: '' });
  return (
    length === 0 ||
    (length < JOB_RECOVERY_STEP.changedJobs &&
      batch.hasCapacityFor(bytes + environment.limits.maxBatchBytes / 2))
  );
}
