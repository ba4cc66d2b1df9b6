/** The highest feature level that every broker of the cluster can read, as their heartbeats announce it (ADR 107). */
import { FEATURE_LEVELS, LATEST_FEATURE_LEVEL } from '@grevy/protocol';
import { brokerIdsOf, versionOf, type AnnouncedCluster } from '../configuration/cluster-layout.js';

export class ClusterFeatureLevel {
  /** The feature level of each broker, by node ID. A broker that is down keeps the level that it announced last. */
  readonly #announced = new Map<number, number>();
  #level: number = FEATURE_LEVELS.INITIAL;

  constructor(
    ownNodeId: number,
    private cluster: AnnouncedCluster,
  ) {
    this.announced(ownNodeId, LATEST_FEATURE_LEVEL);
  }

  /**
   * The feature level that all brokers of the cluster support. It stays at the lowest level until every broker has announced its
   * own. Brokers that are not yet members of the cluster are ignored.
   */
  get level(): number {
    return this.#level;
  }

  announced(nodeId: number, level: number = FEATURE_LEVELS.INITIAL): void {
    if (this.#announced.get(nodeId) === level) return;
    this.#announced.set(nodeId, level);
    this.#update();
  }

  /** Takes an announced configuration, and ignores it if a newer version is known. */
  configured(cluster: AnnouncedCluster): void {
    if (versionOf(cluster) <= versionOf(this.cluster)) return;
    this.cluster = cluster;
    this.#update();
  }

  #update(): void {
    const levels = brokerIdsOf(this.cluster).map((nodeId) => this.#announced.get(nodeId));
    const known = levels.filter((level) => level !== undefined);
    if (known.length === levels.length) this.#level = Math.min(LATEST_FEATURE_LEVEL, ...known);
  }
}
