/** When a job queue needs JOB_QUEUE DISPATCH (spec 38 §3). */
import { EMPTY_PERMIT_LEDGER } from '@grevy/protocol';
import { nextAllocationMs } from '../job-policies/ledger.js';
import { QueueView } from '../job-policies/queue-view.js';
import type { Processing } from '../kernel/processing.js';
import { queueIdOf, type JobQueue } from '../state/job-policies.js';

export interface JobQueueWork {
  /** Of work other than pushes. A time in the future is that of the next check, and infinite if only a change needs one. */
  readonly dueDate: number;
  readonly canPush: boolean;
}

export function jobQueueWork(
  partition: Pick<Processing, 'state' | 'environment'>,
  queue: JobQueue,
  nowMs: number,
): JobQueueWork {
  const view = new QueueView(partition, queue, nowMs);
  const { limits } = view;
  const { ledgers, recentPolls } = partition.state.jobPolicies;
  const isDue =
    !queue.isFilled || view.canClose || limits.some((policy) => view.reportOf(policy) !== undefined);
  const dueDate = Math.min(
    isDue ? nowMs : Infinity,
    ...limits.map((policy) =>
      nextAllocationMs(ledgers.get(policy.limitKey) ?? EMPTY_PERMIT_LEDGER, policy, nowMs),
    ),
    ...recentPolls.of(queueIdOf(queue), nowMs).map(({ expiryMs }) => expiryMs),
  );
  return { dueDate, canPush: view.pushableKeys(1).length > 0 };
}
