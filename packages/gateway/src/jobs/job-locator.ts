/**
 * Keeps track of which partitions have jobs for the open polls, mostly from the partitions' announcements. It queries a partition
 * whenever announcements may have been lost: after a failover, a reconnection or a failed request, and periodically (ADR 28).
 */
import type { QueriedPoll, Runtime, Timer } from '@grevy/protocol';
import { JOB_QUERY_RETRY_MS } from '../limits.js';
import type { Partitions } from '../routing/partitions.js';
import { JobLocations } from './job-locations.js';
import type { JobQueries } from './job-queries.js';
import { type PollRequest, scopeIdOf } from './poll.js';
import { ScopeMap } from './scope-map.js';

/**
 * Which jobs of one kind the waiting workers can take at present: all jobs, only those that are not on their last retry, or none.
 */
export type Demand = 'all' | 'no-last-attempts' | 'none';

export interface LocatorDependencies {
  readonly queries: JobQueries;
  readonly partitions: Partitions;
  readonly runtime: Runtime;
  readonly probeTimeoutMs: number;
  demandOf(scope: PollRequest): Demand;
  onFound(scope: PollRequest): void;
}

export class JobLocator {
  readonly #scopes = new ScopeMap<{ readonly scope: PollRequest; readonly locations: JobLocations }>();
  /** The timers that retry failed queries, by partition id. */
  readonly #retries = new Map<number, Timer>();
  #nextProbe: { readonly dueMs: number; readonly timer: Timer } | undefined;
  #isClosed = false;

  constructor(private readonly dependencies: LocatorDependencies) {}

  locationsOf(request: PollRequest): JobLocations {
    const known = this.#scopes.get(request);
    if (known !== undefined) return known.locations;
    // The request is stored without its `peer`, because it is kept for later polls and must not keep the first poll's connection
    // in memory.
    const scope = { ...request, peer: undefined };
    const locations: JobLocations = new JobLocations((partitionId) =>
      this.#query(partitionId, scope, locations),
    );
    this.#scopes.set(scope, { scope, locations });
    this.probeWithin(this.dependencies.probeTimeoutMs);
    return locations;
  }

  announced(jobType: string, partitionId: number): void {
    for (const { locations } of this.#scopes.ofType(jobType)) locations.announced(partitionId);
  }

  /**
   * Queries a partition for the jobs of all scopes. A partition without a healthy leader is skipped; call again when it has one.
   */
  refresh(partitionId: number): void {
    if (this.dependencies.partitions.current()?.isEligible(partitionId) !== true) return;
    for (const { locations } of this.#scopes.values()) void locations.query(partitionId);
  }

  refreshSoon(partitionId: number): void {
    if (this.#isClosed || this.#retries.has(partitionId)) return;
    const timer = this.dependencies.runtime.after(JOB_QUERY_RETRY_MS, () => {
      this.#retries.delete(partitionId);
      this.refresh(partitionId);
    });
    this.#retries.set(partitionId, timer);
  }

  probeWithin(delayMs: number): void {
    const { runtime } = this.dependencies;
    const dueMs = runtime.monotonicMs() + delayMs;
    if (this.#isClosed || dueMs >= (this.#nextProbe?.dueMs ?? Infinity)) return;
    this.#nextProbe?.timer.cancel();
    this.#nextProbe = { dueMs, timer: runtime.after(delayMs, () => this.#probe()) };
  }

  close(): void {
    this.#isClosed = true;
    this.#nextProbe?.timer.cancel();
    for (const timer of this.#retries.values()) timer.cancel();
  }

  #probe(): void {
    const { dependencies } = this;
    this.#nextProbe = undefined;
    // Stop asking the partitions about jobs whose workers are at capacity or gone. A broker that enforces a job policy would take
    // such a query as a sign that a worker is available.
    for (const { scope } of this.#scopes.values())
      if (dependencies.demandOf(scope) === 'none') this.#scopes.delete(scope);
    for (const partitionId of dependencies.partitions.current()?.ids ?? []) this.refresh(partitionId);
    if (!this.#scopes.isEmpty) this.probeWithin(dependencies.probeTimeoutMs);
  }

  async #query(partitionId: number, scope: PollRequest, locations: JobLocations): Promise<boolean> {
    const { dependencies } = this;
    const poll = queriedPoll(scope, dependencies.demandOf(scope));
    const result = await dependencies.queries.hasJobs(partitionId, scopeIdOf(scope), poll);
    if (result === 'unreachable') this.refreshSoon(partitionId);
    if (result !== 'jobs') return false;
    locations.found(partitionId);
    dependencies.onFound(scope);
    return true;
  }
}

function queriedPoll(
  { jobType, tenantIds, restriction, withLease }: PollRequest,
  demand: Demand,
): QueriedPoll {
  return {
    type: jobType,
    tenantIds,
    isRestricted: restriction !== undefined,
    processIds: restriction?.processIds ?? [],
    withLease: withLease === true,
    skipsLastAttempts: demand === 'no-last-attempts',
  };
}
