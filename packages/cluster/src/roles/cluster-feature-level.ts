/** The feature level of a cluster, from the levels that its brokers can read and that its partitions have stored (ADR 107). */
import { LATEST_FEATURE_LEVEL, PREVIOUS_RELEASE, type UpgradeBlocker } from '@grevy/protocol';
import type { NodeHeartbeat } from './node-heartbeat.js';

export type AnnouncedLevels = Pick<NodeHeartbeat, 'nodeId' | 'member' | 'featureLevel' | 'partitions'>;

export class ClusterFeatureLevel {
  /** By node ID. A broker that is down keeps the levels that it announced last. */
  readonly #brokers = new Map<number, { member: string; readable: number; stored: number }>();

  /** Returns whether the heartbeat has changed what is known. */
  heard({ nodeId, member, featureLevel: readable = 0, partitions }: AnnouncedLevels): boolean {
    const known = this.#brokers.get(nodeId);
    // A stored level outlasts a leadership, but not a restart, after which the broker may have restored data.
    const before = known?.member === member ? known.stored : 0;
    const stored = Math.max(before, ...partitions.map(({ featureLevel = 0 }) => featureLevel));
    this.#brokers.set(nodeId, { member, readable, stored });
    return readable !== known?.readable || stored !== known.stored;
  }

  /** The highest level that a partition is known to have stored, and at least that of the previous release. */
  get stored(): number {
    const levels = [...this.#brokers.values()].map(({ stored }) => stored);
    return Math.max(PREVIOUS_RELEASE.featureLevel, ...levels);
  }

  /**
   * Returns the highest level that all these brokers can read. A broker that has not been heard can read the stored level, because
   * a partition stores a level only after every broker has announced it.
   */
  readableBy(brokerIds: readonly number[]): number {
    const levels = brokerIds.map((nodeId) => this.#brokers.get(nodeId)?.readable ?? this.stored);
    return Math.max(PREVIOUS_RELEASE.featureLevel, Math.min(LATEST_FEATURE_LEVEL, ...levels));
  }

  /** Returns those of the brokers that have not announced the latest level. */
  blockersAmong(brokerIds: readonly number[]): readonly UpgradeBlocker[] {
    return brokerIds
      .filter((nodeId) => (this.#brokers.get(nodeId)?.readable ?? 0) < LATEST_FEATURE_LEVEL)
      .map((nodeId) => ({ nodeId, reason: this.#brokers.has(nodeId) ? 'OLDER' : 'UNHEARD' }));
  }
}
