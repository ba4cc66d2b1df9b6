/** Waits until the calls and the workers of the application have nothing left to do. */
import { PermitBudget } from '@grevy/engine';
import { POLL_INTERVAL_MS } from '../limits.js';
import type { MemoryPartitions } from '../partition/memory-partitions.js';
import type { ApplicationWork } from './application-work.js';

export class IdleWait {
  /**
   * Creates the helper that waits until the application under test is idle.
   * @param handlerTimeoutMs how long to wait for a job handler to finish, in real time
   */
  constructor(
    private readonly work: ApplicationWork,
    private readonly partitions: MemoryPartitions,
    private readonly tenantIds: readonly string[],
    private readonly handlerTimeoutMs: number,
  ) {}

  /**
   * Resolves when the application's calls and workers have nothing left to do.
   * @throws Error if a worker's handler does not end
   */
  async untilIdle(): Promise<void> {
    const { work, partitions, handlerTimeoutMs } = this;
    const startedMs = performance.now();
    while (work.isThere) {
      const { position } = partitions;
      await nextTask();
      if (partitions.position !== position) continue;
      // A paused engine sends no responses and no jobs, so there is nothing to wait for.
      if (partitions.isPaused) break;
      const types = this.#unfinishedTypes;
      if (types.length === 0 && !work.hasOpenCalls) break;
      const timeoutMs = handlerTimeoutMs - (performance.now() - startedMs);
      if (timeoutMs <= 0) throw new Error(unfinished(types, handlerTimeoutMs));
      await work.changed(Math.min(timeoutMs, POLL_INTERVAL_MS));
    }
  }

  /** The types of the jobs that workers are handling or are about to receive. */
  get #unfinishedTypes(): readonly string[] {
    const waiting = [...this.work.wantedTypes].filter((type) =>
      this.partitions.states.some((state) => {
        const budget = new PermitBudget(state.jobPolicies);
        return (
          state.activatableJobs.keysFor(type, this.tenantIds, true, (job) => budget.admits(job)).next()
            .done !== true
        );
      }),
    );
    return [...new Set([...this.work.runningTypes, ...waiting])];
  }
}

function unfinished(types: readonly string[], timeoutMs: number): string {
  const jobs = types.map((type) => `'${type}'`).join(', ');
  return (
    `After ${timeoutMs} ms, a worker still has a job of type ${jobs}, or has not taken it. ` +
    `To test a timeout, let a mock worker keep the job: engine.jobs('…').keep()`
  );
}

/** Yields to the event loop, so that pending responses and jobs are delivered. */
export function nextTask(): Promise<void> {
  return new Promise((resolve) => {
    setImmediate(resolve);
  });
}
