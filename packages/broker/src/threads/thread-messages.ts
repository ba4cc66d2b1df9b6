/**
 * What a broker and a thread of its partitions tell each other besides the packets of the bus, which are bytes. Messages of
 * other kinds may share the port.
 */
import type { LogBatch } from '@grevy/log';
import type { PartitionOperation } from '@grevy/management';
import type { BrokerLogger } from '../broker-logger.js';
import type { PartitionPort } from '../partition/partition-port.js';
import type { PartitionSettings } from '../partition/partition-settings.js';

/** What the broker wants of a partition; each is answered. */
export type PartitionRequest =
  | { readonly kind: 'operate'; readonly operation: PartitionOperation }
  /** The number tells the readings of a thread apart. */
  | { readonly kind: 'read-log'; readonly reading: number; readonly lastPosition: number }
  | { readonly kind: 'end-reading'; readonly reading: number }
  | { readonly kind: 'checkpoint' | 'status' | 'metrics' | 'close' };

/** A request for a partition that is not open. */
export type OpeningRequest =
  { readonly kind: 'open'; readonly settings: PartitionSettings } | { readonly kind: 'cancel-opening' };

export interface Answer {
  readonly opened?: ReportedStatus;
  readonly metrics?: object[];
  readonly batches?: readonly LogBatch[];
  readonly error?: string;
}

export interface ToPartitionThread {
  readonly kind: 'request';
  /** The answer has the same number. */
  readonly id: number;
  readonly partitionId: number;
  readonly request: PartitionRequest | OpeningRequest;
}

/** How a partition was when its thread last said so. */
export type ReportedStatus = Pick<PartitionPort, 'status' | 'epoch'>;

/** By the id of the partition. */
export type Statuses = ReadonlyMap<number, ReportedStatus>;

export type FromPartitionThread =
  | { readonly kind: 'status'; readonly statuses: Statuses }
  | {
      readonly kind: 'log';
      readonly level: keyof BrokerLogger;
      readonly fields: object;
      readonly message: string;
    }
  | ({ readonly kind: 'answer'; readonly id: number } & Answer);
