/** Tells the brokers for which scopes polls wait here, so that they offer new jobs before they append them (ADR 28). */
import { type Bus, type JobStreamHandle, partitionOfKey, type Runtime, type Timer } from '@grevy/protocol';
import { SUBSCRIPTION_LINGER_MS } from '../limits.js';
import { type PollRequest, scopeIdOf } from './poll.js';

export interface OfferListener {
  hasPolls(scope: PollRequest): boolean;
  /** Returns whether a waiting poll sends an activation to the partition. */
  offered(scope: PollRequest, partitionId: number): boolean;
}

export class SubscribedScopes {
  /** By `scopeIdOf`. */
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
    if (this.bus.offersJobs !== true || this.#subscriptions.has(scopeIdOf(request))) return;
    // The subscription outlives its first request, and must not keep that connection in memory.
    const scope = { ...request, peer: undefined };
    const { jobType, tenantIds, restriction, withLease } = scope;
    const jobs = { jobType, tenantIds, processIds: restriction?.processIds, withLease };
    const handle = this.bus.openJobStream(
      { ...jobs, isPollSubscription: true, worker: '', timeoutMs: 0, fetchVariables: [] },
      ({ key }) => Promise.resolve(this.listener.offered(scope, partitionOfKey(key))),
    );
    this.#subscriptions.set(scopeIdOf(request), { handle });
  }

  /** The subscription stays for a moment, because most workers poll again at once, and each change is a message to every broker. */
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
