/** The replicas of one partition as the current configuration lists them, seen from one broker. */
import {
  electableBrokers,
  partitionOf,
  replicaOf,
  type ConfigurationSource,
  type ReplicaConfiguration,
} from '@grevy/scaling';

export class ReplicaSet {
  constructor(
    private readonly source: ConfigurationSource,
    private readonly partitionId: number,
    readonly nodeId: number,
  ) {}

  /** The state of this broker's replica. A replica that is not listed counts as leaving. */
  get ownState(): ReplicaConfiguration['state'] {
    return replicaOf(this.source.current, this.partitionId, this.nodeId)?.state ?? 'LEAVING';
  }

  /** The brokers that may lead, the preferred leader first. */
  get electable(): readonly number[] {
    const partition = partitionOf(this.source.current, this.partitionId);
    return partition === undefined ? [] : electableBrokers(partition);
  }

  /** The other brokers that have a replica, including one that joins or leaves. */
  get others(): readonly number[] {
    const replicas = partitionOf(this.source.current, this.partitionId)?.replicas ?? [];
    return replicas.map(({ brokerId }) => brokerId).filter((brokerId) => brokerId !== this.nodeId);
  }

  /** Whether the change in progress still has steps for this partition. */
  get isChanging(): boolean {
    const steps = this.source.current.pendingChange?.pending ?? [];
    return steps.some((step) => 'partitionId' in step && step.partitionId === this.partitionId);
  }

  /** Whether any change of the cluster is in progress. */
  get isClusterChanging(): boolean {
    return this.source.current.pendingChange !== undefined;
  }

  /** The number of partitions in the whole cluster. */
  get partitionCount(): number {
    return this.source.current.partitions.length;
  }

  /** Calls the listener when the configuration has changed, whether or not the change affects this partition. */
  onChange(listener: () => void): () => void {
    return this.source.onChange(listener);
  }
}
