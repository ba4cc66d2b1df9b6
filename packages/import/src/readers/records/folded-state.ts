/** What the events of a source have left so far. It grows with what runs, and not with the history. */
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

/** The parts that belong to no instance. Plain data, so that an incremental reading can save it. */
export interface GlobalData {
  brokerVersion: string;
  /** Of the partitions to which a command has been distributed. */
  highestNamedPartitionId: number;
  /** About the records that have been read so far. */
  findings: readonly Finding[];
  readonly partitions: Map<number, PartitionProgress>;
  readonly valueTypes: Set<AnyRecord['valueType']>;
  /** The partitions that have each resource. A partition deletes a definition only when its own instances have ended. */
  readonly partitionsOfResources: Map<Key, Set<number>>;
  /** By partition, element instance and message name. */
  readonly messageSides: Map<string, MessageSide>;
  readonly identities: Map<string, IdentityEntity>;
  readonly clusterVariables: Map<string, ValueOf<'CLUSTER_VARIABLE'>>;
  /** Of each partition, in the order in which they run. A change of a user task keeps those that its partition had then. */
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
      partitionsOfResources: new Map(),
      messageSides: new Map(),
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
