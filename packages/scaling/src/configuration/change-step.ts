/** The steps of a change. Each may be repeated from any point, because a new coordinator does not know how far it came. */

export type ChangeStep =
  | BrokerAdd
  | BrokerRemove
  | PartitionJoin
  | PartitionLeave
  | PartitionReconfigurePriority
  | PartitionForceReconfigure
  | StartPartitionScaleUp
  | PartitionBootstrap
  | AwaitRedistributionCompletion;

export interface BrokerAdd {
  readonly operation: 'BROKER_ADD';
  readonly brokerId: number;
}

export interface BrokerRemove {
  readonly operation: 'BROKER_REMOVE';
  readonly brokerId: number;
  /** The broker is down, and nobody waits for it. */
  readonly isForced?: true;
}

export interface PartitionJoin {
  readonly operation: 'PARTITION_JOIN';
  readonly brokerId: number;
  readonly partitionId: number;
  readonly priority: number;
  /** The broker whose replica of the streams it takes over; undefined when the replication factor rises. */
  readonly replaces?: number;
}

export interface PartitionLeave {
  readonly operation: 'PARTITION_LEAVE';
  readonly brokerId: number;
  readonly partitionId: number;
}

export interface PartitionReconfigurePriority {
  readonly operation: 'PARTITION_RECONFIGURE_PRIORITY';
  readonly brokerId: number;
  readonly partitionId: number;
  readonly priority: number;
}

/** Drops the replicas of brokers that are down, without replacing them. */
export interface PartitionForceReconfigure {
  readonly operation: 'PARTITION_FORCE_RECONFIGURE';
  /** One of those that stay. */
  readonly brokerId: number;
  readonly partitionId: number;
  /** Those that stay. */
  readonly brokers: readonly number[];
}

/** Makes sure that the engine can take new partitions. */
export interface StartPartitionScaleUp {
  readonly operation: 'START_PARTITION_SCALE_UP';
  readonly brokerId: number;
  readonly partitionCount: number;
}

/** Creates a partition with all its replicas at once. */
export interface PartitionBootstrap {
  readonly operation: 'PARTITION_BOOTSTRAP';
  /** Its preferred leader. */
  readonly brokerId: number;
  readonly partitionId: number;
  readonly priority: number;
  /** All its brokers, by descending priority. */
  readonly brokers: readonly number[];
}

/** Waits until the new partitions have all definitions, and then routes new instances to them. */
export interface AwaitRedistributionCompletion {
  readonly operation: 'AWAIT_REDISTRIBUTION_COMPLETION';
  readonly brokerId: number;
  readonly partitionCount: number;
}
