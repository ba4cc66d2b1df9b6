/** The brokers and partitions of a cluster with their replicas and exporters, and its backups. */
import { TRANSFER_KINDS } from '@grevy/protocol';
import { listOf, object } from '../schema/composites.js';
import type { Result } from '../schema/result.js';
import { choice, date, flag, int64, integer, text } from '../schema/scalars.js';
import { nullable, optional } from '../schema/schema.js';
import { missingHistory } from './missing-history.js';

const transfer = object({
  partitionId: integer,
  kind: choice(...TRANSFER_KINDS),
  doneBytes: int64,
  totalBytes: int64,
});

const clusterBroker = object({
  nodeId: integer,
  /** `NO_RESPONSE`: it is a member, but has not reported its state in time, or its version cannot. */
  state: choice('UP', 'NO_RESPONSE', 'DOWN'),
  host: nullable(text),
  version: nullable(text),
  disk: nullable(object({ freeBytes: int64, neededBytes: int64 })),
  /** Only while the broker sends or receives the state, the history or a backup of a partition. */
  transfers: optional(listOf(transfer)),
});

const partitionReplica = object({
  nodeId: integer,
  role: choice('LEADER', 'FOLLOWER'),
  health: text,
  /** Records of the leader that this replica has yet to apply; null if either position is unknown. */
  lag: nullable(int64),
});

/** It has no error text, because a target's message may quote a record. */
const partitionExporter = object({
  exporterId: text,
  state: choice('EXPORTING', 'PAUSED', 'SOFT_PAUSED', 'BLOCKED', 'STOPPED'),
  /** Records that it has yet to acknowledge. */
  lag: int64,
  /** Records that its target has refused, and that wait to be retried or discarded. */
  refusedRecords: integer,
});

const clusterPartition = object({
  partitionId: integer,
  /** Of the leader's last durable record. */
  position: nullable(int64),
  /** Those on brokers that are members now, the leader first. */
  replicas: listOf(partitionReplica),
  /** As the leader reports them. */
  exporters: listOf(partitionExporter),
});

export const clusterStatus = object({
  replicationFactor: integer,
  /** While the cluster is being scaled, its current step, such as `Step 1 of 4: Add broker 3`. */
  change: nullable(text),
  brokers: listOf(clusterBroker),
  partitions: listOf(clusterPartition),
  /** The entries of the kind `server` in the list of problems, as sentences. They need no read model here. */
  problems: listOf(text),
});

const backup = object({
  backupId: int64,
  state: choice('DOES_NOT_EXIST', 'IN_PROGRESS', 'COMPLETED', 'FAILED', 'INCOMPLETE'),
  startDate: nullable(date),
  failureReason: nullable(text),
  /** Only if the backup's history is incomplete. */
  missingHistory: optional(listOf(missingHistory)),
});

export const backupList = object({
  hasStore: flag,
  /** The newest first. */
  items: listOf(backup),
});

export type ClusterBroker = Result<typeof clusterBroker>;
export type PartitionReplica = Result<typeof partitionReplica>;
export type PartitionExporter = Result<typeof partitionExporter>;
export type ClusterPartition = Result<typeof clusterPartition>;
export type ClusterStatus = Result<typeof clusterStatus>;
export type Backup = Result<typeof backup>;
export type BackupList = Result<typeof backupList>;
