/**
 * What depends on where the log of a partition is: on this disk, where its only replica always leads (`local-replica/`), or in
 * a replicated stream (`@grevy/cluster`). Everything else is the same for both, and is in `PartitionHost`.
 */
import type { LogBatch } from '@grevy/log';
import type { Runtime } from '@grevy/protocol';
import type { Checkpoints } from '@grevy/store';
import type { ScrubbedStore } from '../disk/scrubber.js';
import type { ExporterDirector } from '../exporting/exporter-director.js';
import type { PartitionMetrics } from '../metrics/partition-metrics.js';
import type { PartitionContext } from './partition-context.js';
import type { PartitionSettings } from './partition-settings.js';
import type { ProcessingStatus } from './partition-status.js';
import type { ProcessingControl } from './processing-control.js';

/** What a replica gets from its host. */
export interface ReplicaEnvironment {
  readonly settings: PartitionSettings;
  readonly context: PartitionContext;
  readonly runtime: Runtime;
  readonly metrics: PartitionMetrics;
  /** The replica tells it when it leads, and when nothing may be written. */
  readonly processing: ProcessingControl;
}

/** @throws when it cannot be opened; nothing stays open then */
export type OpenReplica = (environment: ReplicaEnvironment) => Promise<Replica>;

export interface SealingSteps {
  /** Writes a compaction point behind this much padding, and resolves to its position once it is durable. */
  readonly mark: (paddingBytes?: number) => Promise<number>;
  readonly eraseCheckpoint: () => Promise<void>;
}

export interface SealedLog {
  /** Of the last compaction point. */
  readonly position: number;
  /** Compacts the log as far as its readers allow. Resolves to whether the sealed part is gone. */
  compact(): Promise<boolean>;
}

export interface Replica {
  /** The broker that has this replica; undefined outside a cluster. */
  readonly nodeId?: number;
  /** The epoch in which it leads; undefined where there are no other replicas. */
  readonly epoch?: number | undefined;
  /** How it is while it does not lead; undefined for one that always leads. */
  readonly followerStatus?: ProcessingStatus;
  /** Whether it is unhealthy for a reason that its processing does not know. */
  readonly isHeldUp?: boolean;
  readonly exporting: Pick<
    ExporterDirector,
    'stopsCommands' | 'status' | 'operate' | 'resolveRefused' | 'metrics'
  >;
  /** The current ones: a snapshot replaces them. */
  readonly checkpoints: Checkpoints;
  /** Undefined unless the log is in files of this broker. */
  readonly scrubbedLog?: ScrubbedStore | undefined;
  /** Takes a checkpoint now, and compacts the log as far as nobody needs it. */
  checkpoint(): Promise<void>;
  /** Takes a checkpoint now, without a snapshot for other replicas. */
  checkpointLocally(): Promise<void>;
  /** For the leader: ends the files that have the log so far, so that a compaction deletes them whole. */
  sealLog(steps: SealingSteps): Promise<SealedLog>;
  /** Copies the newest checkpoint into a directory, and keeps the whole log until `endBackup`. */
  beginBackup(directory: string): Promise<void>;
  endBackup(): void;
  /** See `PartitionPort.readLog`. */
  readLog(lastPosition: number): AsyncIterable<LogBatch>;
  /** Stops or restarts the exporters that run on each replica; undefined where there are no other replicas. */
  setOwnExportersSuspended?(isSuspended: boolean, defersGap?: boolean): Promise<void>;
  /** Gives those exporters the committed records without the usual delay. */
  updateOwnExporters?(): Promise<void>;
  close(): Promise<void>;
}
