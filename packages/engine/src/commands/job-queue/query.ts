/** JOB_QUEUE QUERY: which of the jobs that a gateway has handed out are still activated. The leader answers without a record (ADR 28). */
import type { JobQueueValue } from '@grevy/protocol';
import type { EngineState } from '../../state/engine-state.js';

export function queryActivatedJobs(state: EngineState, query: JobQueueValue): JobQueueValue {
  const jobKeys = query.jobKeys.filter((key) => {
    const job = state.jobs.get(key);
    // The job of a banned instance never times out.
    return job?.state === 'ACTIVATED' && !state.isBanned(job.value.processInstanceKey);
  });
  return { ...query, jobKeys };
}
