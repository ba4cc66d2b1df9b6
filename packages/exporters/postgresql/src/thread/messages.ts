/** The messages between a server and the thread of its export. */
import type { Role } from '../partition/partition-export.js';

export interface HostedPartition extends Role {
  readonly partitionId: number;
}

export interface PartitionReport {
  readonly partitionId: number;
  /** The exported position that is stored in PostgreSQL, or undefined until it has been read. */
  readonly exportedPosition: number | undefined;
  /** Whether a copy of the whole history is running. */
  readonly isCopying: boolean;
  /** Why the export is blocked, as a sentence that contains no data and no setting. */
  readonly problem: string | undefined;
}

export interface LogLine {
  readonly level: 'info' | 'warn' | 'error';
  readonly partitionId: number | undefined;
  readonly message: string;
}

/** A read model's database file. If no partition is named, the file contains all partitions of the broker. */
export interface AttachedFile {
  readonly file: string;
  readonly partitionId: number | undefined;
}

export type ToThread =
  | ({ readonly kind: 'attach' } & AttachedFile)
  | { readonly kind: 'detach'; readonly file: string }
  | { readonly kind: 'partitions'; readonly partitions: readonly HostedPartition[] }
  | { readonly kind: 'installation'; readonly installation: string | undefined }
  /** Spends a short time exporting the remaining rows, and then closes everything. */
  | { readonly kind: 'close' };

export type FromThread =
  | ({ readonly kind: 'log' } & LogLine)
  | { readonly kind: 'report'; readonly report: PartitionReport }
  | { readonly kind: 'detached'; readonly file: string }
  | { readonly kind: 'needsInstallation' }
  | { readonly kind: 'closed' };
