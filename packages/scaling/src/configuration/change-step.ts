/** The steps of a change. Each step can be repeated from any point, because a new coordinator does not know its progress. */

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
  /** Is set if the broker is down, so that the step does not wait for it. */
  readonly isForced?: true;
}

export interface PartitionJoin {
  readonly operation: 'PARTITION_JOIN';
  readonly brokerId: number;
  readonly partitionId: number;
  readonly priority: number;
  /**
   * The broker whose replica of the partition moves to the joining broker. It is undefined if the joining broker adds a replica
   * instead.
   */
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
  /** One of the brokers that keep the partition. */
  readonly brokerId: number;
  readonly partitionId: number;
  /** All brokers that keep the partition. */
  readonly brokers: readonly number[];
}

/** The first step of adding partitions. It checks that the engine is ready for new partitions. */
export interface StartPartitionScaleUp {
  readonly operation: 'START_PARTITION_SCALE_UP';
  readonly brokerId: number;
  readonly partitionCount: number;
}

/** Creates a partition with all its replicas at once. */
export interface PartitionBootstrap {
  readonly operation: 'PARTITION_BOOTSTRAP';
  /** The new partition's preferred leader. */
  readonly brokerId: number;
  readonly partitionId: number;
  readonly priority: number;
  /** All brokers of the new partition, by descending priority. */
  readonly brokers: readonly number[];
}

/** Waits until the new partitions have all definitions, and then routes new instances to them. */
export interface AwaitRedistributionCompletion {
  readonly operation: 'AWAIT_REDISTRIBUTION_COMPLETION';
  readonly brokerId: number;
  readonly partitionCount: number;
}
