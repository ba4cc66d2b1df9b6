/**
 * Decides how often a broker sends heartbeats (ADR 35). The class is pure: the caller passes in the heartbeats and the time.
 *
 * Invariant: a broker sends fewer heartbeats only while it and every broker that it hears say that they are idle. So a broker
 * that starts, catches up or processes commands receives heartbeats at the full rate.
 */
import { HEARTBEATS_UNTIL_IDLE, IDLE_HEARTBEAT_MS } from '../limits.js';
import type { PartitionHeartbeat } from './node-heartbeat.js';

export class HeartbeatRate {
  #lastReport = '';
  #unchangedHeartbeats = 0;
  #busyBrokerHeardMs = -Infinity;

  /** Whether this broker says that it is idle. */
  get isIdle(): boolean {
    return this.#unchangedHeartbeats >= HEARTBEATS_UNTIL_IDLE;
  }

  /** Counts the consecutive heartbeats whose content is unchanged. Call this before each heartbeat is sent. */
  reports(partitions: readonly PartitionHeartbeat[]): void {
    const report = JSON.stringify(partitions);
    // The broker is not idle while one of its replicas is catching up. That replica may not know the leader yet. At the reduced
    // heartbeat rate, it would try to become the leader before it heard from the current one.
    const isUnchanged = report === this.#lastReport && partitions.every(({ isCaughtUp }) => isCaughtUp);
    this.#unchangedHeartbeats = isUnchanged ? this.#unchangedHeartbeats + 1 : 0;
    this.#lastReport = report;
  }

  markBusy(): void {
    this.#unchangedHeartbeats = 0;
  }

  heardBusyBroker(nowMs: number): void {
    this.#busyBrokerHeardMs = nowMs;
  }

  isReduced(nowMs: number): boolean {
    return this.isIdle && nowMs - this.#busyBrokerHeardMs > IDLE_HEARTBEAT_MS;
  }
}
