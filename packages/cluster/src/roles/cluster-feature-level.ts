/** The highest feature level that every broker of the cluster can read, as their heartbeats announce it (ADR 107). */
import { FEATURE_LEVELS, LATEST_FEATURE_LEVEL } from '@grevy/protocol';

export class ClusterFeatureLevel {
  /** By node id. A broker that is down keeps the level that it announced last. */
  readonly #announced = new Map<number, number>();
  #level: number = FEATURE_LEVELS.INITIAL;

  constructor(
    ownNodeId: number,
    private readonly clusterSize: number,
  ) {
    this.announced(ownNodeId, LATEST_FEATURE_LEVEL);
  }

  /** The initial level until every broker has been heard. */
  get level(): number {
    return this.#level;
  }

  announced(nodeId: number, level: number = FEATURE_LEVELS.INITIAL): void {
    if (nodeId >= this.clusterSize || this.#announced.get(nodeId) === level) return;
    this.#announced.set(nodeId, level);
    if (this.#announced.size === this.clusterSize) this.#level = Math.min(...this.#announced.values());
  }
}
