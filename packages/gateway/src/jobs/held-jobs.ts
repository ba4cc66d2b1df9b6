/**
 * Detects when activated jobs end (ADR 28). Usually the worker reports the job to this gateway. Otherwise the gateway queries the
 * partition, because the job may have timed out, been cancelled, or been reported to another gateway.
 */
import { type Key, partitionOfKey, type Runtime } from '@grevy/protocol';
import type { GivenKey } from '../given-key.js';
import type { JobQueries } from './job-queries.js';

export interface HeldJob {
  readonly key: Key;
  /** The monotonic time at which the gateway began to watch the job. */
  readonly sinceMs: number;
  readonly leaseMs: number;
  readonly onEnd: (isReported: boolean) => void;
}

export class HeldJobs {
  readonly #byKey = new Map<GivenKey, readonly HeldJob[]>();

  constructor(
    private readonly queries: JobQueries,
    private readonly runtime: Runtime,
  ) {}

  /** Starts watching a job. The caller must then call `check` periodically until the job ends, or call `end`. */
  watch(key: Key, leaseMs: number, onEnd: HeldJob['onEnd']): HeldJob {
    const job = { key, leaseMs, onEnd, sinceMs: this.runtime.monotonicMs() };
    this.#byKey.set(key, [...(this.#byKey.get(key) ?? []), job]);
    return job;
  }

  /**
   * Ends all watches of a job.
   * @param isReported true if the worker reported the job; false if the job was activated again, so its worker has lost it
   */
  endAll(key: GivenKey, isReported: boolean): void {
    if (this.#byKey.size > 0) for (const job of this.#byKey.get(key) ?? []) this.end(job, isReported);
  }

  end(job: HeldJob, isReported = false): void {
    const watched = this.#byKey.get(job.key);
    if (watched?.includes(job) !== true) return;
    const others = watched.filter((each) => each !== job);
    if (others.length === 0) this.#byKey.delete(job.key);
    else this.#byKey.set(job.key, others);
    job.onEnd(isReported);
  }

  /** Queries the partitions, and ends the watches of the jobs that are no longer activated. */
  async check(jobs: readonly HeldJob[]): Promise<void> {
    const partitionIds = new Set(jobs.map(({ key }) => partitionOfKey(key)));
    const jobsOf = (id: number) => jobs.filter(({ key }) => partitionOfKey(key) === id);
    await Promise.all(Array.from(partitionIds, (id) => this.#checkPartition(id, jobsOf(id))));
  }

  async #checkPartition(partitionId: number, jobs: readonly HeldJob[]): Promise<void> {
    const keys = jobs.map(({ key }) => key);
    const activated = await this.queries.activatedAmong(partitionId, keys);
    for (const job of jobs) {
      // If the partition does not respond, assume that the job is activated until its lease expires.
      const isHeld = activated?.has(job.key) ?? this.runtime.monotonicMs() - job.sinceMs < job.leaseMs;
      if (!isHeld) this.end(job);
    }
  }
}
