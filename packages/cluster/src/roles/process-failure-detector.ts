/**
 * Notices when the process of a broker has ended: `nats-server` closes its subscriptions with its connection, and says so to
 * whoever sends it something. One that hangs is still there; only its heartbeats are missing.
 *
 *     node.<id>                 asks nothing, and is answered only where nobody is
 *     ended.<member>.<id>       nobody was there
 */
import { NO_BYTES, type Runtime, type Timer } from '@grevy/protocol';
import type { ClusterChannel } from '../cluster-channel.js';
import { NO_LEADER_MS, PROBE_AGAIN_MS, PROBE_MS, PROBES_UNTIL_GONE, STEADY_AFTER_MS } from '../limits.js';

export interface ProcessFailureDetectorOptions {
  readonly nodeId: number;
  readonly member: string;
  /** Whether another thread of this process shows that it is there. */
  readonly isObserver?: boolean;
  readonly channel: ClusterChannel;
  readonly runtime: Runtime;
}

interface Watched {
  /** Which broker matters at present. */
  readonly nodeId: () => number | undefined;
  readonly ended: (nodeId: number) => void;
}

interface Misses {
  readonly sinceMs: number;
  readonly count: number;
}

export class ProcessFailureDetector {
  readonly #options: ProcessFailureDetectorOptions;
  readonly #watched = new Set<Watched>();
  /** When a broker was heard for the first time since its process had ended. */
  readonly #heardSince = new Map<number, number>();
  /** Since it was last heard, nobody was there. */
  readonly #misses = new Map<number, Misses>();
  readonly #subscriptions: readonly (() => void)[];
  #timer: Timer | undefined;

  constructor(options: ProcessFailureDetectorOptions) {
    this.#options = options;
    const { nodeId, member, channel, isObserver = false } = options;
    this.#subscriptions = [
      // As long as somebody subscribes, the process is there.
      ...(isObserver ? [] : [channel.subscribe(`node.${nodeId}`, () => undefined)]),
      channel.subscribe(`ended.${member}.>`, ({ subject, isUndelivered = false }) => {
        if (isUndelivered) this.#missed(Number(subject.split('.').at(-1)));
      }),
    ];
    this.#probeAll();
  }

  /** @returns a function that ends it */
  add(nodeId: Watched['nodeId'], ended: Watched['ended']): () => void {
    const watched = { nodeId, ended };
    this.#watched.add(watched);
    return () => this.#watched.delete(watched);
  }

  /** A broker has said something. */
  heard(nodeId: number): void {
    this.#misses.delete(nodeId);
    if (!this.#heardSince.has(nodeId)) {
      this.#heardSince.set(nodeId, this.#options.runtime.monotonicMs());
    }
  }

  close(): void {
    this.#timer?.cancel();
    for (const unsubscribe of this.#subscriptions) unsubscribe();
  }

  #probeAll(): void {
    const { nodeId: own, runtime } = this.#options;
    for (const nodeId of new Set([...this.#watched].map((watched) => watched.nodeId()))) {
      if (nodeId !== undefined && nodeId !== own) this.#probe(nodeId);
    }
    this.#timer = runtime.after(PROBE_MS, () => this.#probeAll());
  }

  #probe(nodeId: number): void {
    const { channel, member } = this.#options;
    channel.publish(`node.${nodeId}`, NO_BYTES, `ended.${member}.${nodeId}`);
  }

  #missed(nodeId: number): void {
    const { runtime } = this.#options;
    const nowMs = runtime.monotonicMs();
    const { sinceMs, count: before } = this.#misses.get(nodeId) ?? { sinceMs: nowMs, count: 0 };
    const count = before + 1;
    this.#misses.set(nodeId, { sinceMs, count });
    if (count < PROBES_UNTIL_GONE) {
      runtime.after(PROBE_AGAIN_MS, () => this.#probe(nodeId));
      return;
    }
    if (!this.#isSteady(nodeId, nowMs) && nowMs - sinceMs < NO_LEADER_MS) return;
    this.#heardSince.delete(nodeId);
    for (const watched of this.#watched) if (watched.nodeId() === nodeId) watched.ended(nodeId);
  }

  /** Servers that have just met drop and renew connections, and do not know of each other's subscriptions meanwhile. */
  #isSteady(nodeId: number, nowMs: number): boolean {
    return nowMs - (this.#heardSince.get(nodeId) ?? nowMs) >= STEADY_AFTER_MS;
  }
}
