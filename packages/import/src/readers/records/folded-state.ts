/** The state that results from the source's events so far. Its size depends on the running instances, and not on the history. */
import {
  type AnyRecord,
  type EntryOf,
  type EventIntentOf,
  type IdentityEntity,
  type Key,
  NO_KEY,
  type RecordOf,
  type ValueOf,
  type ValueType,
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

export class PartitionEvidence {
  /**
   * Maps each cause of gaps to the first key that the partition issued after the latest such gap in its records. The value is
   * NO_KEY until a new key has been seen.
   */
  readonly gaps = new Map<GapCause, Key>([['beginning', NO_KEY]]);
  /** For each value type, the position of the last command that produced a record of that type. */
  readonly lastBatches = new Map<ValueType, number>();
  /**
   * The position of the command whose events are being read. The next field, `expected`, has the value types that must occur
   * among these events.
   */
  batch = -1;
  readonly expected = new Set<ValueType>();
  /** The key of the newest instance that has a creation record. */
  lastCreatedKey: Key = NO_KEY;
  /**
   * Whether something indicates that the records reach back to the partition's beginning. The next field, `hasLateStart`, is true
   * if they provably do not.
   */
  hasBeginning = false;
  hasLateStart = false;
}

/** The folded state that belongs to no instance. It has no methods, because an incremental read saves and loads only its fields. */
export class GlobalData {
  brokerVersion = '';
  /** The highest id of any partition to which a command was distributed. */
  highestNamedPartitionId = 1;
  /** The findings about the records that have been read so far. */
  findings: readonly Finding[] = [];
  readonly partitions = new Map<number, PartitionProgress>();
  readonly valueTypes = new Set<AnyRecord['valueType']>();
  /** The value types for which records must exist, because other records imply them. */
  readonly calledFor = new Set<ValueType>();
  readonly evidence = new Map<number, PartitionEvidence>();
  /** The broker versions whose records include a value type that Camunda 8.8 does not export by default. */
  readonly unreducedVersions = new Set<string>();
  filtersVariables = false;
  /**
   * The end of the last period for which whole days or files of exported records may be missing, or 0 if there is no such period.
   */
  lastGapMs = 0;
  /** The partitions that have each resource. A partition deletes a definition only when its own instances have ended. */
  readonly partitionsOfResources = new Map<Key, Set<number>>();
  /** The subscriptions on the message partitions, keyed by partition, element instance and message name. */
  readonly messageSides = new Map<string, MessageSide & { readonly bpmnProcessId: string }>();
  readonly messageStarts = new Map<Key, ValueOf<'MESSAGE_START_EVENT_SUBSCRIPTION'>>();
  /** The keys of the buffered messages that at least one process has already received, grouped by correlation key. */
  readonly receivedMessages = new Map<string, Set<Key>>();
  /**
   * For each buffered message, the migrated instances whose old process had received it. The records do not show whether the new
   * process counts as a receiver too. The import assumes that it does, and reports this as a finding.
   */
  readonly derivedReceipts = new Map<Key, Set<Key>>();
  readonly identities = new Map<string, IdentityEntity>();
  readonly clusterVariables = new Map<string, ValueOf<'CLUSTER_VARIABLE'>>();
  /**
   * The global task listeners of each partition, in execution order. When a change of a user task begins, it takes a copy of its
   * partition's current listeners.
   */
  readonly globalListeners = new Map<number, readonly ValueOf<'GLOBAL_LISTENER'>[]>();
  readonly runningBatchOperations = new Set<Key>();
  readonly signalsUnderWay = new Set<Key>();
}

export class FoldedState {
  readonly instances = new RunningInstances();
  readonly messages = new Map<Key, EntryOf<'BUFFERED_MESSAGE'>>();
  readonly resources: DeployedResources;

  constructor(
    readonly global = new GlobalData(),
    resources?: ResourceData,
  ) {
    this.resources = new DeployedResources(resources);
  }
}
