/** Which workers have polled a job queue lately (spec 38 §4). Only the leader knows that, and it is not stored. */
import { POLL_MEMORY_MS } from '../limits.js';

/** The properties of a poll that decide which jobs of its type and tenant it can get. */
export interface WorkerScope {
  /** The processes whose jobs the worker may get, or undefined for all processes. */
  readonly processIds?: readonly string[] | undefined;
  readonly withLease: boolean;
  readonly skipsLastAttempts: boolean;
}

interface RecentPoll extends WorkerScope {
  readonly expiryMs: number;
}

export class RecentPolls {
  readonly #byQueue = new Map<string, Map<string, RecentPoll>>();

  add(queueId: string, scope: WorkerScope, nowMs: number): void {
    const polls = this.#byQueue.get(queueId) ?? new Map<string, RecentPoll>();
    this.#byQueue.set(
      queueId,
      polls.set(JSON.stringify(scope), { ...scope, expiryMs: nowMs + POLL_MEMORY_MS }),
    );
  }

  of(queueId: string, nowMs: number): readonly RecentPoll[] {
    const polls = this.#byQueue.get(queueId);
    if (polls === undefined) return [];
    for (const [id, { expiryMs }] of polls) {
      // Forget the expired polls. Also forget polls that seem to have been made in the future, which happens if the clock was set
      // back.
      if (expiryMs <= nowMs || expiryMs > nowMs + POLL_MEMORY_MS) polls.delete(id);
    }
    return [...polls.values()];
  }

  forget(queueId: string): void {
    this.#byQueue.delete(queueId);
  }
}
