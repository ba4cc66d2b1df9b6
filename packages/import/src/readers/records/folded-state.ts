/** The state that results from the source's events so far. Its size depends on the running instances, and not on the history. */
import type {
  AnyRecord,
  EntryOf,
  EventIntentOf,
  IdentityEntity,
  Key,
  RecordOf,
  ValueOf,
  ValueType,
} from '@grevy/protocol';
import type { Finding } from '../../bundle/bundle-item.js';
import { DeployedResources, type ResourceData } from '../deployed-resources.js';
import type { MessageSide } from '../message-sides.js';
import { RunningInstances } from '../running-instances.js';

export type EventOf<V extends ValueType> = RecordOf<V> & { readonly intent: EventIntentOf<V> };

export interface PartitionProgress {
  lastPosition: number;
  lastTimestamp: number;
  lastValueType: ValueType;
  highestKey: Key;
}

/** The cause of a gap: the start of the available records, a loss of records, or a missing record of an expected value type. */
export type GapCause = 'beginning' | 'loss' | ValueType;

export interface PartitionEvidence {
  /**
   * Maps each cause of gaps to the first key that the partition issued after the latest such gap in its records. The value is
   * NO_KEY until a new key has been seen.
   */
  readonly gaps: Map<GapCause, Key>;
  /** For each value type, the position of the last command that produced a record of that type. */
  readonly lastBatches: Map<ValueType, number>;
  /**
   * The position of the command whose events are being read. The next field, `expected`, has the value types that must occur
   * among these events.
   */
  batch: number;
  readonly expected: Set<ValueType>;
  /** The key of the newest instance that has a creation record. */
  lastCreatedKey: Key;
  /**
   * Whether something indicates that the records reach back to the partition's beginning. The next field, `hasLateStart`, is true
   * if they provably do not.
   */
  hasBeginning: boolean;
  hasLateStart: boolean;
}

/** The folded state that belongs to no instance. It is plain data, so that an incremental read can save it. */
export interface GlobalData {
  brokerVersion: string;
  /** The highest id of any partition to which a command was distributed. */
  highestNamedPartitionId: number;
  /** The findings about the records that have been read so far. */
  findings: readonly Finding[];
  readonly partitions: Map<number, PartitionProgress>;
  readonly valueTypes: Set<AnyRecord['valueType']>;
  /** The value types for which records must exist, because other records imply them. */
  readonly calledFor: Set<ValueType>;
  readonly evidence: Map<number, PartitionEvidence>;
  /** The broker versions whose records include a value type that Camunda 8.8 does not export by default. */
  readonly unreducedVersions: Set<string>;
  filtersVariables: boolean;
  /**
   * The end of the last period for which whole days or files of exported records may be missing, or 0 if there is no such period.
   */
  lastGapMs: number;
  /** The partitions that have each resource. A partition deletes a definition only when its own instances have ended. */
  readonly partitionsOfResources: Map<Key, Set<number>>;
  /** The subscriptions on the message partitions, keyed by partition, element instance and message name. */
  readonly messageSides: Map<string, MessageSide & { readonly bpmnProcessId: string }>;
  readonly messageStarts: Map<Key, ValueOf<'MESSAGE_START_EVENT_SUBSCRIPTION'>>;
  /** The keys of the buffered messages that at least one process has already received, grouped by correlation key. */
  readonly receivedMessages: Map<string, Set<Key>>;
  /**
   * For each buffered message, the migrated instances whose old process had received it. The records do not show whether the new
   * process counts as a receiver too. The import assumes that it does, and reports this as a finding.
   */
  readonly derivedReceipts: Map<Key, Set<Key>>;
  readonly identities: Map<string, IdentityEntity>;
  readonly clusterVariables: Map<string, ValueOf<'CLUSTER_VARIABLE'>>;
  /**
   * The global task listeners of each partition, in execution order. When a change of a user task begins, it takes a copy of its
   * partition's current listeners.
   */
  readonly globalListeners: Map<number, readonly ValueOf<'GLOBAL_LISTENER'>[]>;
  readonly runningBatchOperations: Set<Key>;
  readonly signalsUnderWay: Set<Key>;
}

export class FoldedState {
  readonly instances = new RunningInstances();
  readonly messages = new Map<Key, EntryOf<'BUFFERED_MESSAGE'>>();
  readonly resources: DeployedResources;

  constructor(
    readonly global: GlobalData = {
      brokerVersion: '',
      highestNamedPartitionId: 1,
      findings: [],
      partitions: new Map(),
      valueTypes: new Set(),
      calledFor: new Set(),
      evidence: new Map(),
      unreducedVersions: new Set(),
      filtersVariables: false,
      lastGapMs: 0,
      partitionsOfResources: new Map(),
      messageSides: new Map(),
      messageStarts: new Map(),
      receivedMessages: new Map(),
      derivedReceipts: new Map(),
      identities: new Map(),
      clusterVariables: new Map(),
      globalListeners: new Map(),
      runningBatchOperations: new Set(),
      signalsUnderWay: new Set(),
    },
    resources?: ResourceData,
  ) {
    this.resources = new DeployedResources(resources);
  }
}
