/**
 * Delays the response to a distributed command until the other partitions have acknowledged the command, because the client's
 * next request may go to any of them (ADR 120).
 */
import type { EngineResponse, EngineState } from '@grevy/engine';
import type { AnyRecord, Key, Runtime, Timer, ValueOf } from '@grevy/protocol';
import { DISTRIBUTION_TIMEOUT_MS } from '../limits.js';

/**
 * How long a response waits for the other partitions. A `limited` wait has a timeout, so the change succeeds even if a partition
 * is down. An `unlimited` wait needs every partition.
 */
type Wait = 'none' | 'limited' | 'unlimited';

function waitFor({ valueType, intent }: ValueOf<'COMMAND_DISTRIBUTION'>): Wait {
  switch (valueType) {
    case 'DEPLOYMENT':
    case 'RESOURCE_DELETION':
    case 'CLUSTER_VARIABLE':
    case 'GLOBAL_LISTENER':
      return 'limited';
    // The responses to these changes wait for every partition, without a timeout. This guarantees that after the response, no
    // partition activates a paused job, gives a task to a deleted group, or uses the old clock time.
    case 'JOB_POLICY':
    case 'GROUP_NAMES':
    case 'CLOCK':
      return 'unlimited';
    // In an import, only the response to a RESOURCE command waits for the other partitions. For the other commands, the importer
    // polls the progress itself.
    case 'IMPORT':
      return intent === 'RESOURCE' ? 'unlimited' : 'none';
    default:
      return 'none';
  }
}

export interface DistributionWaitEvents {
  respond(response: EngineResponse, position: number): void;
  /** Is called once for each outage of the receiving partition. */
  timedOut(receiverId: number): void;
  /** Called when this partition stops while responses are waiting. */
  interrupted(): void;
  /** Called if a pending command distribution has been evicted from memory and cannot be read back from the checkpoint. */
  failed(error: unknown): void;
}

interface DelayedResponse {
  readonly response: EngineResponse;
  readonly position: number;
  /** The timeout of the wait; undefined if the wait is unlimited. */
  readonly timer: Timer | undefined;
}

export class DistributionWait {
  /** The delayed responses, by the key of their distribution. A response has the same key as its distribution. */
  readonly #delayed = new Map<Key, DelayedResponse>();
  /**
   * For each receiving partition, the key of a distribution whose acknowledgement has timed out. Until that acknowledgement
   * arrives, responses that have a timeout do not wait for that partition.
   */
  readonly #overdueKeys = new Map<number, Key>();

  constructor(
    private readonly state: EngineState,
    private readonly runtime: Pick<Runtime, 'after'>,
    private readonly events: DistributionWaitEvents,
  ) {}

  /** Takes a response whose command is committed, and sends it now or later. */
  add(response: EngineResponse, position: number): void {
    if (response.kind !== 'accepted') return this.events.respond(response, position);
    const { key } = response.record;
    const distribution = this.#distribution(key);
    const wait = distribution === undefined ? 'none' : waitFor(distribution.started);
    if (wait === 'none') return this.events.respond(response, position);
    const timer =
      wait === 'limited' ? this.runtime.after(DISTRIBUTION_TIMEOUT_MS, () => this.#timeOut(key)) : undefined;
    this.#delayed.set(key, { response, position, timer });
    this.#releaseAcknowledged([key]);
  }

  /** Sends the delayed responses that no longer have to wait for other partitions, now that these commands are committed. */
  commandsProcessed(commands: readonly AnyRecord[]): void {
    if (this.#delayed.size === 0) return;
    for (const { valueType, key, value } of commands) {
      if (valueType === 'COMMAND_DISTRIBUTION') this.#releaseAcknowledged([key]);
      // A purge deletes the pending distributions, except those of PURGE and CLOCK commands. The responses that wait for the
      // deleted ones are sent now.
      if (valueType === 'PURGE' || (valueType === 'COMMAND_DISTRIBUTION' && value.valueType === 'PURGE'))
        this.#releaseAcknowledged(this.#delayed.keys());
    }
  }

  /**
   * Stops waiting for other partitions, because this broker no longer leads the partition. Responses that wait with a timeout are
   * sent now, since the next leader finishes distributing their commands. The other responses are dropped, and the caller must
   * fail their requests.
   */
  stop(): void {
    const limited = [...this.#delayed].filter(([, { timer }]) => timer !== undefined);
    if (limited.length > 0) this.events.interrupted();
    for (const [key] of limited) this.#release(key);
    this.#delayed.clear();
  }

  #releaseAcknowledged(keys: Iterable<Key>): void {
    for (const key of keys) {
      const isLimited = this.#delayed.get(key)?.timer !== undefined;
      const receivers = isLimited ? this.#awaitedReceivers(key) : this.#pendingReceivers(key);
      if (receivers.length === 0) this.#release(key);
    }
  }

  #timeOut(key: Key): void {
    for (const receiverId of this.#awaitedReceivers(key)) {
      this.#overdueKeys.set(receiverId, key);
      this.events.timedOut(receiverId);
    }
    this.#releaseAcknowledged(this.#delayed.keys());
  }

  #release(key: Key): void {
    const delayed = this.#delayed.get(key);
    if (delayed === undefined) return;
    this.#delayed.delete(key);
    delayed.timer?.cancel();
    this.events.respond(delayed.response, delayed.position);
  }

  #awaitedReceivers(key: Key): readonly number[] {
    return this.#pendingReceivers(key).filter((receiverId) => {
      const overdueKey = this.#overdueKeys.get(receiverId);
      return overdueKey === undefined || !this.#pendingReceivers(overdueKey).includes(receiverId);
    });
  }

  #pendingReceivers(key: Key): readonly number[] {
    return this.#distribution(key)?.pending.map(({ partitionId }) => partitionId) ?? [];
  }

  #distribution(key: Key): ReturnType<EngineState['pendingDistributions']['get']> {
    const { pendingDistributions } = this.state;
    try {
      return pendingDistributions.size === 0 ? undefined : pendingDistributions.get(key);
    } catch (error) {
      this.events.failed(error);
      return undefined;
    }
  }
}
