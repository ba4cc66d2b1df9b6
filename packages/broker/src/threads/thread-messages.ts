/**
 * What a broker and a thread of its partitions tell each other besides the packets of the bus, which are bytes.
 */
import type { PartitionOperation, PartitionStatus } from '@grevy/operations';
import type { BrokerLogger } from '../broker-logger.js';

/** What the broker wants of a partition; each is answered. */
export type Question =
  | { readonly kind: 'operate'; readonly operation: PartitionOperation }
  | { readonly kind: 'checkpoint' | 'metrics' | 'close' };

export interface Answer {
  readonly metrics?: object[];
  readonly error?: string;
}

export interface ToPartitionThread {
  /** The answer has the same number. */
  readonly id: number;
  readonly partitionId: number;
  readonly question: Question;
}

/** By the id of the partition. */
export type Statuses = ReadonlyMap<number, PartitionStatus>;

export type FromPartitionThread =
  | { readonly kind: 'opened'; readonly statuses: Statuses }
  | { readonly kind: 'open-failed'; readonly message: string }
  | { readonly kind: 'status'; readonly statuses: Statuses }
  | {
      readonly kind: 'log';
      readonly level: keyof BrokerLogger;
      readonly fields: object;
      readonly message: string;
    }
  | ({ readonly kind: 'answer'; readonly id: number } & Answer);
