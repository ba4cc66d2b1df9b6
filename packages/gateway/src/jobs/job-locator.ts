/**
 * Keeps the `JobLocations` of all polled scopes up to date. Announcements do most of that. A partition is queried for all scopes at
 * once when announcements may have been lost: after a failover, a reconnection or a failed request, and at each probe (ADR 28).
 */
import type { QueriedPoll, Runtime, Timer } from '@grevy/protocol';
import { JOB_QUERY_RETRY_MS } from '../limits.js';
import type { Partitions } from '../routing/partitions.js';
import { JobLocations } from './job-locations.js';
import type { JobQueries } from './job-queries.js';
import { type PollRequest, scopeIdOf } from './poll.js';
import { ScopeMap } from './scope-map.js';

/** Which jobs the open polls and the streams of a scope have room for. */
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
  /** By partition. */
  readonly #retries = new Map<number, Timer>();
  #nextProbe: { readonly dueMs: number; readonly timer: Timer } | undefined;
  #isClosed = false;

  constructor(private readonly dependencies: LocatorDependencies) {}

  locationsOf(request: PollRequest): JobLocations {
    const known = this.#scopes.get(request);
    if (known !== undefined) return known.locations;
    // The scope outlives its first request, and must not keep that connection in memory.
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

  /** A partition without a healthy leader is left out. The caller refreshes it when it has one again. */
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
    // A query counts as demand under a job policy, so it must not speak for workers that are full or gone.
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
