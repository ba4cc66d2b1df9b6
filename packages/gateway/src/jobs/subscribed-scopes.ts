/**
 * Tells the brokers which kinds of jobs this gateway's polls are waiting for. A broker can then offer such a job as soon as it is
 * created, even before it is appended to the log (ADR 28).
 */
import { type Bus, type JobStreamHandle, partitionOfKey, type Runtime, type Timer } from '@grevy/protocol';
import { SUBSCRIPTION_LINGER_MS } from '../limits.js';
import { type PollRequest, scopeIdOf } from './poll.js';

export interface OfferListener {
  hasPolls(scope: PollRequest): boolean;
  /**
   * Handles a partition's offer of a job. Returns true if a waiting poll reacts by sending an activation request to that
   * partition.
   */
  offered(scope: PollRequest, partitionId: number): boolean;
}

export class SubscribedScopes {
  /** The open subscriptions, keyed by `scopeIdOf`. */
  readonly #subscriptions = new Map<
    string,
    { readonly handle: JobStreamHandle; timer?: Timer | undefined }
  >();

  constructor(
    private readonly bus: Bus,
    private readonly runtime: Runtime,
    private readonly listener: OfferListener,
  ) {}

  pollWaits(request: PollRequest): void {
    if (this.#subscriptions.has(scopeIdOf(request))) return;
    // The subscription outlives the poll request that opened it. The request's `peer` is dropped, so that the subscription does
    // not keep the client's connection in memory.
    const scope = { ...request, peer: undefined };
    const { jobType, tenantIds, restriction, withLease } = scope;
    const jobs = { jobType, tenantIds, processIds: restriction?.processIds, withLease };
    const handle = this.bus.openJobStream(
      { ...jobs, isPollSubscription: true, worker: '', timeoutMs: 0, fetchVariables: [] },
      ({ key }) => Promise.resolve(this.listener.offered(scope, partitionOfKey(key))),
    );
    this.#subscriptions.set(scopeIdOf(request), { handle });
  }

  /**
   * Closes a scope's subscription after a short delay, because most workers poll again at once, and each change costs a message
   * to every broker.
   */
  lastPollEnded(scope: PollRequest): void {
    const subscription = this.#subscriptions.get(scopeIdOf(scope));
    if (subscription === undefined) return;
    subscription.timer?.cancel();
    subscription.timer = this.runtime.after(SUBSCRIPTION_LINGER_MS, () => {
      if (this.listener.hasPolls(scope)) return;
      this.#subscriptions.delete(scopeIdOf(scope));
      subscription.handle.close();
    });
  }

  close(): void {
    for (const { handle, timer } of this.#subscriptions.values()) {
      timer?.cancel();
      handle.close();
    }
    this.#subscriptions.clear();
  }
}
