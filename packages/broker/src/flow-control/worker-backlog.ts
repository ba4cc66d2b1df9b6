/**
 * Tracks the jobs that pile up because their workers wait for a congested partition (spec 15 §7). Workers send only as many
 * commands as they hold jobs, whereas clients can start any number of instances. With only a limit on commands, the starts would
 * crowd out the workers' commands, and few instances would finish.
 * Only "quick" job types count, whose handling time is mostly round trips to the partition. Delaying starts would not help a slow
 * or absent worker, so the backlog of such a worker may grow freely.
 */
import type { Key, ValueOf } from '@grevy/protocol';
import {
  BACKLOG_RELIEF_FACTOR,
  MAX_TIMED_JOBS,
  QUICK_JOB_LATENCIES,
  SLOW_JOB_LATENCIES,
  TOLERATED_BACKLOG,
} from '../limits.js';

interface JobType {
  isQuick: boolean;
  /**
   * The number of recent jobs that were completed quickly (within a few command latencies of their activation), minus the number
   * of slower ones. The job type counts as quick while this is positive.
   */
  quickLead: number;
  /** The number of completions in the current interval. */
  completions: number;
  /** The increase in open jobs of this type since its workers began to be delayed. */
  growth: number;
}

export class WorkerBacklog {
  readonly #types = new Map<string, JobType>();
  /**
   * The times of recent job activations, by job key. When the first map is full, it replaces the second, whose entries are
   * dropped. A job that is in neither map counts as slow.
   */
  #activations = new Map<Key, number>();
  #earlierActivations = new Map<Key, number>();
  /** The sum and the number of the command latencies in the current interval. */
  #latencies = { sumMs: 0, count: 0 };
  #meanLatencyMs = 0;
  /**
   * The mean number of job handlers that were recently waiting for the partition to respond to a command. It is estimated with
   * Little's law, and covers only job types with fast handlers.
   */
  #waitingHandlers = 0;
  /** The number of jobs that may pile up beyond `TOLERATED_BACKLOG`; infinite while the backlog is not limited. */
  #extraRoom = Infinity;
  #growth = 0;

  /** The number of further jobs by which the workers' backlog may grow before it reaches its limit. */
  get room(): number {
    return TOLERATED_BACKLOG + this.#extraRoom - this.#growth;
  }

  commandProcessed(latencyMs: number): void {
    this.#meanLatencyMs = (this.#latencies.sumMs += latencyMs) / (this.#latencies.count += 1);
  }

  activated(jobKeys: readonly Key[], monotonicMs: number): void {
    if (this.#activations.size >= MAX_TIMED_JOBS) {
      this.#earlierActivations = this.#activations;
      this.#activations = new Map();
    }
    for (const key of jobKeys) this.#activations.set(key, monotonicMs);
  }

  /**
   * Counts a job that was created or has ended.
   * @param count 1 for a new job, and -1 for a job that has ended
   */
  add(job: ValueOf<'JOB'>, count: 1 | -1): void {
    if (count < 0 && this.#growth <= 0) return;
    const type = this.#typeOf(job);
    if (!type.isQuick) return;
    type.growth += count;
    this.#growth += count;
  }

  completed(key: Key, job: ValueOf<'JOB'>, monotonicMs: number): void {
    const type = this.#typeOf(job);
    const activatedMs = this.#activations.get(key) ?? this.#earlierActivations.get(key) ?? -Infinity;
    const latencies = type.isQuick && this.#extraRoom < Infinity ? SLOW_JOB_LATENCIES : QUICK_JOB_LATENCIES;
    type.quickLead += monotonicMs - activatedMs <= this.#meanLatencyMs * latencies ? 1 : -1;
    type.completions += 1;
  }

  /**
   * Ends a measuring interval. The workers' statistics are halved instead of reset, because under heavy overload an interval may
   * pass without a completion.
   */
  endInterval(intervalMs: number, isCongested: boolean): void {
    let waitedMs = 0;
    for (const { quickLead, completions } of this.#types.values())
      if (quickLead > 0) waitedMs += completions * this.#meanLatencyMs;
    this.#waitingHandlers = (this.#waitingHandlers + waitedMs / intervalMs) / 2;
    this.#latencies = { sumMs: 0, count: 0 };
    // Raise the backlog limit gradually. The limit has ended the congestion by delaying new process instances. If it were lifted
    // at once, the delayed instances would all start together, and the congestion would return.
    this.#extraRoom = this.#extraRoom >= this.#growth ? Infinity : this.#extraRoom * BACKLOG_RELIEF_FACTOR;
    if (isCongested) this.congested();
    for (const [id, type] of this.#types) {
      type.isQuick = type.quickLead > 0;
      type.quickLead = Math.floor(type.quickLead / 2);
      // A job type is "quick" if its workers mainly wait for the partition. If the partition was not congested and still no job
      // was completed, the workers are slow for another reason. Let that status expire soon.
      if (!isCongested && type.completions === 0) type.quickLead = Math.min(type.quickLead, 1);
      type.completions = 0;
      if (!type.isQuick) this.#types.delete(id);
      if (type.isQuick && this.#extraRoom < Infinity) continue;
      this.#growth -= type.growth;
      type.growth = 0;
    }
  }

  /**
   * Reacts to congestion of the partition. If workers are waiting for the partition's responses, it limits how many more jobs may
   * pile up.
   */
  congested(): void {
    if (this.#waitingHandlers > 1) this.#extraRoom = 1;
  }

  #typeOf({ tenantId, type: name }: ValueOf<'JOB'>): JobType {
    const id = `${tenantId}\u0000${name}`;
    let type = this.#types.get(id);
    if (type === undefined)
      this.#types.set(id, (type = { isQuick: false, quickLead: 0, completions: 0, growth: 0 }));
    return type;
  }
}
