/** The interface of a broker that the management endpoints use. A standalone gateway implements it without partitions. */
import type {
  ClockValue,
  ClusterTopology,
  ClockChangeIntent,
  CommandOutcome,
  JobStreamSpec,
} from '@grevy/protocol';
import type { PartitionOperation } from './partition-operation.js';
import type { PartitionStatus } from './partition-status.js';

export interface ManagedPartition {
  readonly partitionId: number;
  readonly status: PartitionStatus;
  /** Takes a checkpoint now, or waits for the one that is being taken. */
  checkpoint(): Promise<void>;
  /**
   * Applies an operation, and resolves when it has taken effect on the partition.
   * @throws Error if a pause cannot be stored
   */
  operate(operation: PartitionOperation): Promise<void>;
}

export type ClockChange =
  | { readonly kind: 'changed'; readonly nowMs: number }
  | Exclude<CommandOutcome, { readonly kind: 'accepted' }>;

export interface ManagedClock {
  /** Returns the current time in epoch milliseconds, after asking the partitions how their clocks are set. */
  freshNow(): Promise<number>;
  /** Changes the clock of the whole cluster. */
  change(intent: ClockChangeIntent, value: Partial<ClockValue>): Promise<ClockChange>;
}

export interface ManagedBroker {
  /**
   * Whether the broker is ready, which requires all of its partitions. With a full disk, a ready broker may still reject
   * commands.
   */
  readonly isReady: boolean;
  /** Whether all partitions accept commands, and no exporter is blocked or has failed. */
  readonly isHealthy: boolean;
  /** One sentence for each part of the broker that has made no progress for a long time (see `ProgressMonitor.stalls`). */
  readonly stalls?: readonly string[];
  readonly partitions: readonly ManagedPartition[];
  /** The IDs of the exporters in the broker's settings, whether they run on this broker at present or not. */
  readonly exporterIds?: readonly string[];
  /** The clock that tests can adjust, or undefined if the time cannot be changed. */
  readonly adjustableClock: ManagedClock | undefined;
  readonly bus: { topology(): ClusterTopology | undefined };
  readonly jobStreams: Iterable<JobStreamSpec & { readonly streamId: number }>;
  readonly metrics: { exposition(): Promise<string> };
  /** Requests that all leaders in the cluster which are not the preferred ones step down. It does not wait for them. */
  rebalance(): void;
  /** Applies an operation to every partition, and resolves when all have applied it. */
  operateAll(operation: PartitionOperation): Promise<void>;
}
