/**
 * Detects quickly that a broker's process has ended (ADR 35). Each broker subscribes to the NATS subject `node.<id>`. If a probe
 * to that subject finds no subscriber, `nats-server` reports this on `ended.<member>.<id>`. A hanging broker stays subscribed, so
 * only missing heartbeats reveal it. If NATS reports closed connections, the detector probes only after such a report or an
 * overdue heartbeat.
 */
import { NO_BYTES, type Runtime, type Timer } from '@grevy/protocol';
import type { ClusterChannel } from '../cluster-channel.js';
import {
  HEARTBEAT_MS,
  IDLE_HEARTBEAT_MS,
  NO_LEADER_MS,
  PROBE_AFTER_ALERT_MS,
  PROBE_AGAIN_MS,
  PROBE_MS,
  PROBES_UNTIL_GONE,
  STEADY_AFTER_MS,
} from '../limits.js';

export interface ProcessFailureDetectorOptions {
  readonly nodeId: number;
  readonly member: string;
  /** Whether this detector only observes, because another thread of this process already signals that the process is alive. */
  readonly isObserver?: boolean;
  /**
   * Whether an alert arrives when a connection in the cluster opens or closes. Without alerts, the detector probes continuously.
   */
  readonly hasAlerts?: boolean;
  readonly channel: ClusterChannel;
  readonly runtime: Runtime;
}

interface Watched {
  /** Returns the broker that is currently to be monitored. */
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
  /** For each broker, the time of the first heartbeat since its process last ended. */
  readonly #heardSince = new Map<number, number>();
  readonly #lastHeardMs = new Map<number, number>();
  /** For each broker, the probes that have found no subscriber since its last heartbeat. */
  readonly #misses = new Map<number, Misses>();
  readonly #subscriptions: readonly (() => void)[];
  #probeUntilMs = Infinity;
  /** The timer of the next probe; undefined while the detector is not probing. */
  #timer: Timer | undefined;

  constructor(options: ProcessFailureDetectorOptions) {
    this.#options = options;
    const { nodeId, member, channel, isObserver = false } = options;
    this.#subscriptions = [
      // This subscription shows the other brokers' probes that this process is alive.
      ...(isObserver ? [] : [channel.subscribe(`node.${nodeId}`, () => undefined)]),
      channel.subscribe(`ended.${member}.>`, ({ subject, isUndelivered = false }) => {
        if (isUndelivered) this.#missed(Number(subject.split('.').at(-1)));
      }),
    ];
    this.alert();
  }

  /**
   * Starts monitoring a broker, and calls `ended` when its process has ended.
   * @returns a function that stops the monitoring
   */
  add(nodeId: Watched['nodeId'], ended: Watched['ended']): () => void {
    const watched = { nodeId, ended };
    this.#watched.add(watched);
    return () => this.#watched.delete(watched);
  }

  /** Notes a heartbeat of a broker. */
  heard(nodeId: number): void {
    const nowMs = this.#options.runtime.monotonicMs();
    this.#misses.delete(nodeId);
    this.#lastHeardMs.set(nodeId, nowMs);
    if (!this.#heardSince.has(nodeId)) this.#heardSince.set(nodeId, nowMs);
  }

  /**
   * Starts probing, because a process may have ended. The first probe is delayed briefly, so that the servers can remove that
   * process's subscriptions.
   */
  alert(): void {
    const { runtime, hasAlerts = false } = this.#options;
    if (hasAlerts) this.#probeUntilMs = runtime.monotonicMs() + PROBE_AFTER_ALERT_MS;
    this.#timer ??= runtime.after(PROBE_AGAIN_MS, () => this.#probeAll());
  }

  /**
   * Probes the monitored brokers if a heartbeat is overdue. Probing normally starts when a broker's connection is reported as
   * closed. This is the fallback in case that report was lost, or arrived before the broker was monitored.
   */
  probeIfSilent(): void {
    const overdueMs = this.#options.runtime.monotonicMs() - IDLE_HEARTBEAT_MS - HEARTBEAT_MS;
    const isSilent = (nodeId: number) => (this.#lastHeardMs.get(nodeId) ?? -Infinity) < overdueMs;
    if (this.#watchedIds().some(isSilent)) this.alert();
  }

  close(): void {
    this.#timer?.cancel();
    for (const unsubscribe of this.#subscriptions) unsubscribe();
  }

  /** Returns the IDs of the other brokers that are monitored, each ID once even if its broker leads several partitions. */
  #watchedIds(): readonly number[] {
    const nodeIds = new Set([...this.#watched].flatMap((watched) => watched.nodeId() ?? []));
    return [...nodeIds].filter((nodeId) => nodeId !== this.#options.nodeId);
  }

  #probeAll(): void {
    const { runtime } = this.#options;
    for (const nodeId of this.#watchedIds()) this.#probe(nodeId);
    const goesOn = runtime.monotonicMs() < this.#probeUntilMs;
    this.#timer = goesOn ? runtime.after(PROBE_MS, () => this.#probeAll()) : undefined;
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

  /**
   * Whether a broker's heartbeats have been arriving for long enough to trust a failed probe. NATS servers that have just
   * connected renew their routes, and a probe can fail meanwhile although the broker is alive.
   */
  #isSteady(nodeId: number, nowMs: number): boolean {
    return nowMs - (this.#heardSince.get(nodeId) ?? nowMs) >= STEADY_AFTER_MS;
  }
}
