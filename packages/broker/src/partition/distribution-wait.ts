/**
 * Delays the response to a deployment or a similar change until the other partitions have acknowledged it, because the client's
 * next request may go to any of them. The wait is limited, so such changes still succeed while a partition is down (ADR 120).
 */
import type { EngineResponse, EngineState } from '@grevy/engine';
import type { Key, Runtime, Timer, ValueType } from '@grevy/protocol';
import { DISTRIBUTION_TIMEOUT_MS } from '../limits.js';

/** The response to each of these has the key of its distribution. */
const AWAITED_VALUE_TYPES: ReadonlySet<ValueType> = new Set([
  'DEPLOYMENT',
  'RESOURCE_DELETION',
  'CLUSTER_VARIABLE',
  'GLOBAL_LISTENER',
]);

export interface DistributionWaitEvents {
  respond(response: EngineResponse, position: number): void;
  /** Is called once for each outage of the receiving partition. */
  timedOut(receiverId: number): void;
  /** This partition stops while responses are waiting. */
  interrupted(): void;
  /** A distribution was evicted, and the checkpoint cannot be read. */
  failed(error: unknown): void;
}

interface DelayedResponse {
  readonly response: EngineResponse;
  readonly position: number;
  readonly timer: Timer;
}

export class DistributionWait {
  /** By the keys of their distributions, in the order in which the receivers get those. */
  readonly #delayed = new Map<Key, DelayedResponse>();
  /** The distribution that has timed out, by receiver. No response waits for that receiver until it has acknowledged this one. */
  readonly #overdueKeys = new Map<number, Key>();

  constructor(
    private readonly state: EngineState,
    private readonly runtime: Pick<Runtime, 'after'>,
    private readonly events: DistributionWaitEvents,
  ) {}

  /** Takes a response whose command is committed, and sends it now or later. */
  add(response: EngineResponse, position: number): void {
    if (response.kind !== 'accepted' || !AWAITED_VALUE_TYPES.has(response.record.valueType))
      return this.events.respond(response, position);
    const { key } = response.record;
    if (this.#awaitedReceivers(key).length === 0) return this.events.respond(response, position);
    const timer = this.runtime.after(DISTRIBUTION_TIMEOUT_MS, () => this.#timeOut(key));
    this.#delayed.set(key, { response, position, timer });
  }

  releaseAcknowledged(): void {
    for (const key of this.#delayed.keys()) {
      if (this.#awaitedReceivers(key).length > 0) return;
      this.#release(key);
    }
  }

  /** The changes are committed, and the next leader finishes their distribution. */
  releaseAll(): void {
    if (this.#delayed.size > 0) this.events.interrupted();
    for (const key of this.#delayed.keys()) this.#release(key);
  }

  #timeOut(key: Key): void {
    for (const receiverId of this.#awaitedReceivers(key)) {
      this.#overdueKeys.set(receiverId, key);
      this.events.timedOut(receiverId);
    }
    this.#release(key);
    this.releaseAcknowledged();
  }

  #release(key: Key): void {
    const delayed = this.#delayed.get(key);
    if (delayed === undefined) return;
    this.#delayed.delete(key);
    delayed.timer.cancel();
    this.events.respond(delayed.response, delayed.position);
  }

  #awaitedReceivers(key: Key): readonly number[] {
    return this.#pendingReceivers(key).filter((receiverId) => {
      const overdueKey = this.#overdueKeys.get(receiverId);
      return overdueKey === undefined || !this.#pendingReceivers(overdueKey).includes(receiverId);
    });
  }

  #pendingReceivers(key: Key): readonly number[] {
    try {
      return this.state.pendingDistributions.get(key)?.pending.map(({ partitionId }) => partitionId) ?? [];
    } catch (error) {
      this.events.failed(error);
      return [];
    }
  }
}
