/** What makes a broker one of several. Without it, a broker has all partitions, and each has its log on this disk. */
import type { Stall } from '@grevy/management';
import type { Bus, Channel, CommandTarget } from '@grevy/protocol';
import type { ConfigurationSource } from '@grevy/scaling';
import type { DiskSpace } from '../disk/disk-watermarks.js';
import type { PartitionLinks } from '../partition-links.js';
import type { OpenPartition, PartitionPort } from '../partition/partition-port.js';
import type { StartWorker } from '../threads/partition-thread.js';

/** This broker, as its cluster uses it. */
export interface ClusteredBroker {
  /** The way to the partitions that this broker leads. */
  readonly bus: Bus & CommandTarget;
  /** Offers that bus to another process at the other end of a channel, until it closes. */
  serve(channel: Channel): void;
  /** The one that the broker follows. */
  readonly configuration: ConfigurationSource;
  /** Those that are open. */
  partitions(): readonly PartitionPort[];
  /** See `SyncProbe.latencyMs`. */
  readonly syncMs: () => number;
  /** Returns undefined if the disk is not monitored. */
  readonly disk: () => DiskSpace | undefined;
}

export interface BrokerCluster {
  readonly nodeId: number;
  /** Says which replicas this broker has. Undefined for a broker without others, which keeps it in its data directory. */
  readonly configuration?: ConfigurationSource;
  /** The way to all partitions, wherever they are led. */
  readonly bus: Bus & CommandTarget;
  readonly links: PartitionLinks;
  /** Whether the others can spare one more broker; undefined where the logs have no replicas. */
  readonly hasCaughtUp?: () => boolean;
  /** The partitions that cannot be served through this broker at the moment; undefined if it has all of them to itself. */
  readonly stalls?: () => readonly Stall[];
  /** See `PartitionContext.onProgress`; for the partitions on the broker's own thread. */
  readonly onProgress?: () => void;
  /** Called once, before the first partition opens. */
  joined(broker: ClusteredBroker): void;
  /** Undefined when the broker has the partitions to itself: only gateways are elsewhere. */
  readonly openPartition?: OpenPartition;
  /** Takes the place of `openPartition` for partitions on other threads. */
  readonly openOnThreads?: (
    partitionIds: readonly number[],
    assignToThreads: (startWorker: StartWorker) => Promise<readonly PartitionPort[]>,
    cancelled: AbortSignal | undefined,
  ) => Promise<readonly PartitionPort[]>;
  /** Called when a partition has left the running broker. */
  readonly partitionClosed?: (partitionId: number) => void;
  /** Has all leaders give way that are not the preferred ones; undefined when there is nobody to give way to. */
  readonly rebalance?: () => void;
  /** Called when the disk is almost too full for the logs, and when it has recovered; undefined where no log is shared. */
  readonly setLogCapacity?: (hasCapacity: boolean) => void;
  /** Called when the partitions are closed. */
  close(): Promise<void>;
}
