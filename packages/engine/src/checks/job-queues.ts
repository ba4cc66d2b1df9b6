/** Determines when a job queue needs a JOB_QUEUE DISPATCH command (spec 38 §3). */
import { EMPTY_PERMIT_LEDGER } from '@grevy/protocol';
import { nextAllocationMs } from '../job-policies/ledger.js';
import { QueueView } from '../job-policies/queue-view.js';
import type { EngineState } from '../state/engine-state.js';
import { queueIdOf, type JobQueue } from '../state/job-policies.js';

/** Returns the time at which the queue next needs a dispatch, or Infinity if it needs none until something changes. */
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
