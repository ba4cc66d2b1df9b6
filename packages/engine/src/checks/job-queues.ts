/** When a job queue needs JOB_QUEUE DISPATCH (spec 38 §3). */
import { EMPTY_PERMIT_LEDGER } from '@grevy/protocol';
import { nextAllocationMs } from '../job-policies/ledger.js';
import { QueueView } from '../job-policies/queue-view.js';
import type { EngineState } from '../state/engine-state.js';
import { queueIdOf, type JobQueue } from '../state/job-policies.js';

/** A time in the future is that of the next check, and infinite if only a change needs one. */
export function jobQueueDueDate(state: EngineState, queue: JobQueue, nowMs: number): number {
  const view = new QueueView(state, queue, nowMs);
  const { limits } = view;
  const { ledgers, recentPolls } = state.jobPolicies;
  const isDue =
    !queue.isFilled || view.canClose || limits.some((policy) => view.reportOf(policy) !== undefined);
  return Math.min(
    isDue ? nowMs : Infinity,
    ...limits.map((policy) =>
      nextAllocationMs(ledgers.get(policy.limitKey) ?? EMPTY_PERMIT_LEDGER, policy, nowMs),
    ),
    ...recentPolls.of(queueIdOf(queue), nowMs).map(({ expiryMs }) => expiryMs),
  );
}
