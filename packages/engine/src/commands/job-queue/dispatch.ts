/**
 * JOB_QUEUE DISPATCH: one bounded step of a queue's work. The leader writes it whenever checks/job-queues.ts finds work (spec 38
 * §3).
 */
import { isKey, NO_KEY, VALUE_TYPES, type JobQueueValue, type Key } from '@grevy/protocol';
import { notifyJobsAvailable } from '../../behaviours/jobs/jobs.js';
import { QueueView } from '../../job-policies/queue-view.js';
import type { Processing } from '../../kernel/processing.js';
import { JOB_QUEUE_PAGE_KEYS } from '../../limits.js';
import type { EngineState } from '../../state/engine-state.js';
import { queueIdOf, type JobQueue } from '../../state/job-policies.js';
import type { Job } from '../../state/job.js';
import type { CommandHandler } from '../handler.js';
import { allocateIfDue, sendReport } from '../job-permit/exchange.js';

export const dispatchJobQueue: CommandHandler<'JOB_QUEUE'> = {
  process(processing, { value }) {
    const { state, batch } = processing;
    const { queues } = state.jobPolicies;
    const id = queueIdOf(value);
    const queue = queues.get(id);
    if (queue?.isFilled === false) {
      processing.event('JOB_QUEUE', 'FILLED', NO_KEY, nextPage(state, queue));
      notifyJobsAvailable(processing, queue.jobType);
    }
    if (queue !== undefined) dispatch(processing, queues.getOrThrow(id), value);
    if (batch.records.length === 0)
      processing.reject('NOT_FOUND', 'Expected the job queue to have work, but none was left');
  },
};

function dispatch(processing: Processing, queue: JobQueue, command: JobQueueValue): void {
  const view = new QueueView(processing.state, queue, processing.now);
  if (view.canClose) return processing.event('JOB_QUEUE', 'CLOSED', NO_KEY, command);
  for (const policy of view.limits) {
    const report = view.reportOf(policy, command.isFirstOfLeader);
    if (report === undefined) allocateIfDue(processing, policy);
    else sendReport(processing, policy, { balance: report, requestsReply: command.isFirstOfLeader });
  }
}

/**
 * Returns the next page of existing jobs to add to a new job queue. Waiting jobs come first, in the order in which polls get
 * them. Activated jobs follow; they have no index by type, so all of them are scanned. The scan may miss a job that changes
 * meanwhile, but the event of that change adds the job to the queue.
 */
function nextPage(state: EngineState, queue: JobQueue): JobQueueValue {
  const { tenantId, jobType } = queue;
  let { lastDeadline, lastJobKey } = queue;
  const jobKeys: Key[] = [];
  const page = (isFilled: boolean) =>
    VALUE_TYPES.JOB_QUEUE.value.create({ tenantId, jobType, jobKeys, lastDeadline, lastJobKey, isFilled });
  const isMissing = ({ value, policyState }: Job) =>
    !policyState.isQueued && value.type === jobType && value.tenantId === tenantId;
  for (const key of state.activatableJobs.keysFor(jobType, [tenantId], true, isMissing))
    if (isKey(key) && jobKeys.push(key) === JOB_QUEUE_PAGE_KEYS) return page(false);
  let examined = jobKeys.length;
  for (const key of state.jobDeadlines.dueKeys(
    Infinity,
    lastJobKey === NO_KEY ? undefined : [lastDeadline, lastJobKey],
  )) {
    if (!isKey(key)) continue;
    const job = state.jobs.getOrThrow(key);
    if (isMissing(job)) jobKeys.push(key);
    [lastDeadline, lastJobKey] = [job.value.deadline, key];
    if (++examined === JOB_QUEUE_PAGE_KEYS) return page(false);
  }
  return page(true);
}
