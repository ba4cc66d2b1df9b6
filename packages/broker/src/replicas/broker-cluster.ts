/**
 * The interface that connects a broker to a cluster. Without a cluster, a broker hosts all partitions and keeps their logs on its
 * own disk.
 */
import type { Stall } from '@grevy/management';
import type { Bus, Channel, CommandTarget } from '@grevy/protocol';
import type { ConfigurationSource } from '@grevy/scaling';
import type { DiskSpace } from '../disk/disk-watermarks.js';
import type { PartitionLinks } from '../partition-links.js';
import type { OpenPartition, PartitionPort } from '../partition/partition-port.js';
import type { StartWorker } from '../threads/partition-thread.js';

/** The interface through which the cluster code accesses this broker. */
export interface ClusteredBroker {
  /** The bus to the partitions that this broker leads. */
  readonly bus: Bus & CommandTarget;
  /** Serves the broker's bus to another process over a channel, until the channel closes. */
  serve(channel: Channel): void;
  /** The cluster configuration that the broker follows. */
  readonly configuration: ConfigurationSource;
  /** Returns the open partitions. */
  partitions(): readonly PartitionPort[];
  /** Returns the disk's current sync latency, as measured by `SyncProbe`. */
  readonly syncMs: () => number;
  /** Returns the broker's disk space, or undefined if the disk is not monitored. */
  readonly disk: () => DiskSpace | undefined;
}

export interface BrokerCluster {
  readonly nodeId: number;
  /**
   * The configuration that assigns replicas to this broker. Undefined for a single broker, which keeps its configuration in its
   * data directory.
   */
  readonly configuration?: ConfigurationSource;
  /** The bus to all partitions, whichever broker leads them. */
  readonly bus: Bus & CommandTarget;
  readonly links: PartitionLinks;
  /**
   * Returns whether this broker has caught up, so that another broker may be stopped. Undefined if the logs are not replicated.
   */
  readonly hasCaughtUp?: () => boolean;
  /**
   * Returns the partitions that currently cannot be served through this broker. Undefined if this broker alone hosts all
   * partitions.
   */
  readonly stalls?: () => readonly Stall[];
  /** Called every few milliseconds while an engine on the broker's own thread is computing, even in the middle of a command. */
  readonly onProgress?: () => void;
  /** Called once, before the first partition opens. */
  joined(broker: ClusteredBroker): void;
  /** Opens a replicated partition. Undefined if this broker alone hosts all partitions and only gateways run elsewhere. */
  readonly openPartition?: OpenPartition;
  /** Opens partitions on worker threads. For those partitions, it is used instead of `openPartition`. */
  readonly openOnThreads?: (
    partitionIds: readonly number[],
    assignToThreads: (startWorker: StartWorker) => Promise<readonly PartitionPort[]>,
    cancelled: AbortSignal | undefined,
  ) => Promise<readonly PartitionPort[]>;
  /** Called when a partition has left the running broker. */
  readonly partitionClosed?: (partitionId: number) => void;
  /** Asks all leaders that are not the preferred replica to step down. Undefined if there are no other replicas. */
  readonly rebalance?: () => void;
  /**
   * Called with false when the disk is almost too full for the logs, and with true when it has space again. It is undefined if
   * the logs are not replicated.
   */
  readonly setLogCapacity?: (hasCapacity: boolean) => void;
  /** Called when the partitions are closed. */
  close(): Promise<void>;
}
