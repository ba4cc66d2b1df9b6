/**
 * Remembers which workers have recently polled for which job types. The log does not record waiting polls, so it cannot show
 * whether a job type has no workers or only busy ones.
 * Invariant: at most `MAX_SEEN_WORKERS` workers are kept, and the one that has been silent longest is forgotten first.
 */
import { type Access, hasAccessToTenant } from '@grevy/protocol';
import { BoundedMap } from '@grevy/runtime';
import { MAX_SEEN_WORKERS } from '../limits.js';
import type { PollRequest } from './poll.js';

export interface SeenWorker {
  readonly jobType: string;
  readonly worker: string;
  /** The tenants whose jobs the worker has asked for. */
  readonly tenantIds: readonly string[];
  /** The authenticated caller. Workers with the same name may be different callers with different permissions. */
  readonly callerName?: string | undefined;
  /** The processes whose jobs the worker may activate; undefined for all. */
  readonly processIds?: readonly string[] | undefined;
  /** The time of the worker's last request, in epoch milliseconds. */
  readonly lastAskedMs: number;
  /** The time at which the worker's last request times out if it gets no jobs, in epoch milliseconds. */
  readonly waitsUntilMs: number;
}

export class SeenWorkers {
  /** The workers, ordered by the time of their last request. */
  readonly #seen = new BoundedMap<string, SeenWorker>(MAX_SEEN_WORKERS);

  asked({ jobType, worker, tenantIds, callerName, restriction, waitMs }: PollRequest, nowMs: number): void {
    const processIds = restriction?.processIds;
    this.add({
      jobType,
      worker,
      tenantIds,
      callerName,
      processIds,
      lastAskedMs: nowMs,
      waitsUntilMs: nowMs + waitMs,
    });
  }

  /** Records a worker, which may have been seen by another gateway. */
  add(seen: SeenWorker): void {
    const identity = JSON.stringify([seen.jobType, seen.worker, seen.tenantIds, seen.callerName]);
    this.#seen.set(identity, seen);
  }

  /** Returns the workers of the caller's tenants, with the most recently seen last. */
  of(access: Access): readonly SeenWorker[] {
    return [...this.#seen.values()].filter(({ tenantIds }) =>
      tenantIds.some((id) => hasAccessToTenant(access, id)),
    );
  }
}
