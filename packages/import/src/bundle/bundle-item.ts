/** The items that a reader yields and a bundle stores (spec 37 §1). */
import type {
  IdentityEntity,
  ImportFinding,
  InstanceEntry,
  Key,
  MessageEntry,
  ResourceEntry,
  ValueOf,
} from '@grevy/protocol';
import type { Evidence } from './evidence.js';

/** A problem found in a source or bundle. `--accept` refers to a finding by its `kind`, such as `derived-timer`. */
export type Finding = ImportFinding;

/** A root process instance with all the instances that it has called. A hierarchy is imported completely or not at all. */
export interface Hierarchy {
  readonly rootKey: Key;
  readonly bpmnProcessId: string;
  readonly tenantId: string;
  /** The hierarchy's entries, in any order. The list may be empty if a finding rejects the hierarchy. */
  readonly entries: readonly InstanceEntry[];
  readonly findings: readonly Finding[];
}

export type BundleItem =
  | { readonly kind: 'resource'; readonly entry: ResourceEntry }
  | { readonly kind: 'hierarchy'; readonly hierarchy: Hierarchy }
  | { readonly kind: 'message'; readonly entry: MessageEntry }
  | { readonly kind: 'identity'; readonly entity: IdentityEntity }
  | { readonly kind: 'cluster-variable'; readonly value: ValueOf<'CLUSTER_VARIABLE'> }
  | { readonly kind: 'global-listener'; readonly value: ValueOf<'GLOBAL_LISTENER'> };

export interface SourcePartition {
  readonly partitionId: number;
  /** The partition's last log position, or undefined if the source has no positions. */
  readonly lastPosition: number | undefined;
  readonly highestKey: Key;
}

/** What is known about a source once all of it has been read. */
export interface SourceSummary {
  /** The reader that produced the bundle. `other` means a reader that is not part of Grevy. */
  readonly reader: 'state-dump' | 'records' | 'rest' | 'grevy' | 'other';
  /** The source's version, such as `8.8.0`, or '' if it is unknown. */
  readonly version: string;
  readonly partitions: readonly SourcePartition[];
  /** The number of partitions over which the source has hashed correlation keys and business ids. */
  readonly routingPartitionCount: number;
  /** The findings about the source as a whole, such as a day without records. */
  readonly findings: readonly Finding[];
  /** The evidence of the source's completeness. It is undefined in an export, and in bundles without an evidence file. */
  readonly evidence?: Evidence | undefined;
}

/** A running read of a source. It yields items one at a time and in any order, so that memory does not grow with the source. */
export type SourceReading = AsyncGenerator<BundleItem, SourceSummary, undefined>;
