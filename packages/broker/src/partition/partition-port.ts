/** A partition as its broker sees it, wherever it runs: in the broker's own thread or in another. */
import type { PartitionOperation, PartitionStatus } from '@grevy/management';
import type { DueCommand, RequestId } from '@grevy/engine';
import type { LogBatch } from '@grevy/log';
import type { CommandRequest, Runtime, ValueType } from '@grevy/protocol';
import type { PartitionContext } from './partition-context.js';
import type { PartitionSettings } from './partition-settings.js';
import type { Respond } from './waiting-requests.js';

export type OpenPartition = (
  settings: PartitionSettings,
  context: PartitionContext,
  runtime: Runtime,
) => Promise<PartitionPort>;

export interface PartitionPort {
  readonly partitionId: number;
  readonly status: PartitionStatus;
  /** The epoch in which this broker leads it; undefined when it does not, and where there are no other brokers. */
  readonly epoch?: number | undefined;
  /** Brings `status` up to date; only for a partition on another thread, which reports it periodically. */
  refreshStatus?(): Promise<void>;
  /** Submits a client's command; `respond` is called once. Undefined: it was refused and has been answered. */
  submit<V extends ValueType>(request: CommandRequest<V>, respond: Respond): RequestId | undefined;
  /** The client of a request waits no longer. */
  forget(requestId: RequestId): void;
  /** Writes commands of the engine itself or of other partitions; nobody waits for them. */
  write(commands: readonly DueCommand[]): void;
  /** Takes a checkpoint now, or waits for the one that is being taken. */
  checkpoint(): Promise<void>;
  /** Resolves when the partition acts accordingly. @throws Error when a pause cannot be stored */
  operate(operation: PartitionOperation): Promise<void>;
  /** What its log has up to a position that is durable, from the beginning. @throws Error where it is kept in memory */
  readLog(lastPosition: number): AsyncIterable<LogBatch>;
  /** The metrics that the partition counts, for a registry that adds up several of them. */
  metrics(): Promise<object[]>;
  /** Lets commands in flight end, takes a last checkpoint, and frees everything. */
  close(): Promise<void>;
}
