/** When a job queue needs JOB_QUEUE DISPATCH (spec 38 §3). */
import { EMPTY_PERMIT_LEDGER } from '@grevy/protocol';
import { nextAllocationMs } from '../job-policies/ledger.js';
import { QueueView } from '../job-policies/queue-view.js';
import type { Processing } from '../kernel/processing.js';
import { queueIdOf, type JobQueue } from '../state/job-policies.js';

/** Up to `nowMs`, the command is due. A later time is that of the next check, and infinite if only a change can make one necessary. */
export function jobQueueDueDate(
  partition: Pick<Processing, 'state' | 'environment'>,
  queue: JobQueue,
  mayPush: boolean,
  nowMs: number,
): number {
  const view = new QueueView(partition, queue, nowMs);
  const { limits } = view;
  if (!queue.isFilled || view.canClose || limits.some((policy) => view.reportOf(policy) !== undefined))
    return nowMs;
  if (mayPush && view.pushableKeys(1).length > 0) return nowMs;
  const { ledgers, recentPolls } = partition.state.jobPolicies;
  return Math.min(
    ...limits.map((policy) =>
      nextAllocationMs(ledgers.get(policy.limitKey) ?? EMPTY_PERMIT_LEDGER, policy, nowMs),
    ),
    ...recentPolls.of(queueIdOf(queue), nowMs).map(({ expiryMs }) => expiryMs),
  );
}
