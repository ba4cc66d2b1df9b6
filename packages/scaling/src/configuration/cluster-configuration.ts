/**
 * The configuration of a cluster: its brokers, the replicas of its partitions, its routing, and the change in progress. It is
 * stored as one JSON document. The coordinator writes it; brokers only follow it. Settings decide only its first version.
 */
import type { Routing } from '@grevy/protocol';
import type { ChangeStep } from './change-step.js';

export interface ClusterConfiguration {
  /** The configuration's version. It starts at 1, and each write increments it. */
  readonly version: number;
  readonly clusterId: string;
  /** The replication factor of the last completed change. */
  readonly replicationFactor: number;
  /** The brokers in ascending order of their ids, which may have gaps. */
  readonly brokers: readonly BrokerConfiguration[];
  /** The partitions in ascending order of their ids, which start at 1 and have no gaps. */
  readonly partitions: readonly PartitionConfiguration[];
  readonly routing: Routing;
  readonly lastChange?: CompletedChange | undefined;
  readonly pendingChange?: PendingChange | undefined;
  /** The restore from which this installation began, if any. Backups do not include this field. */
  readonly restore?: Restore | undefined;
}

export interface Restore {
  /**
   * A random ID of the restore. Session cookies are sealed with it, so no session from before the restore stays valid (ADR 73).
   */
  readonly id: string;
  /**
   * Whether the installation was restored as a copy, for example for testing. A copy changes nothing outside its data directories
   * until an operator releases it (ADR 76).
   */
  readonly isCopy: boolean;
  /**
   * Set if the passwords between the NATS servers are derived from the restore's ID, which keeps the restored cluster from
   * connecting to the original. It stays set when a restored copy is released for normal use. A configuration below format 3
   * lacks this field (ADR 76).
   */
  readonly isIsolated?: true;
  /** The time of the restore in epoch milliseconds. A configuration below format 3 lacks this field. */
  readonly restoredAt?: number;
}

export interface BrokerConfiguration {
  readonly id: number;
  /** A JOINING broker must start JetStream. A LEAVING broker has no replicas left, and must stop JetStream. */
  readonly state: 'JOINING' | 'ACTIVE' | 'LEAVING';
  /** The name of the broker's `nats-server`. A broker that reuses the id of a removed broker gets a new name. */
  readonly serverName: string;
  /** A counter that increases whenever the broker or one of its replicas changes. */
  readonly version: number;
  /** The time of the broker's last change in epoch milliseconds, or 0 if it has never changed. */
  readonly lastUpdatedAt: number;
}

export interface PartitionConfiguration {
  readonly id: number;
  /**
   * A partition is BOOTSTRAPPING while the NATS servers that are to host it get its placement tag. No broker opens the partition
   * yet, because that would create its streams before the tags are in place.
   */
  readonly state: 'BOOTSTRAPPING' | 'ACTIVE';
  readonly replicas: readonly ReplicaConfiguration[];
  /** The current placement of the partition's streams, or their target during a move. */
  readonly placement: Placement;
  /** The placement that the streams are moving away from. It is set only during a move. */
  readonly previousPlacement?: Placement | undefined;
}

export interface ReplicaConfiguration {
  readonly brokerId: number;
  /**
   * A JOINING replica is opened and catches up, but may not lead. A LEAVING replica transfers its leadership and is closed. The
   * broker deletes a replica's data only when the configuration no longer lists the replica.
   */
  readonly state: 'JOINING' | 'ACTIVE' | 'LEAVING';
  /** The replica with the highest priority is the preferred leader. */
  readonly priority: number;
}

/**
 * The placement of a partition's streams. The streams require the tag, and the `nats-server`s of exactly these brokers carry it.
 */
export interface Placement {
  readonly tag: string;
  readonly brokerIds: readonly number[];
}

export interface PendingChange {
  /** The change's ID, which is one higher than the ID of the previous change or purge. */
  readonly id: number;
  /** The start time in epoch milliseconds. */
  readonly startedAt: number;
  /** The replication factor that applies once the change is complete. */
  readonly replicationFactor: number;
  /**
   * If this change has replaced an earlier one, the partition count that the earlier change had already announced. That many
   * partitions must be created even if this change is cancelled.
   */
  readonly announcedPartitionCount?: number | undefined;
  readonly completed: readonly CompletedStep[];
  /** The remaining steps. The first of them is being executed. */
  readonly pending: readonly ChangeStep[];
}

export interface CompletedStep {
  readonly step: ChangeStep;
  readonly completedAt: number;
}

export interface CompletedChange {
  readonly id: number;
  readonly status: 'COMPLETED' | 'CANCELLED';
  readonly startedAt: number;
  readonly completedAt: number;
}
