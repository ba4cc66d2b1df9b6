/**
 * The engine's state of a partition at one log position. The read model is restored from it if the records before that position
 * have been compacted, because it contains everything that is still running.
 */
import type {
  BatchOperationItem,
  KeptJobResult,
  Key,
  UserTaskAttributes,
  ValueOf,
  ValueType,
} from '@grevy/protocol';

export interface StateEntry<V extends ValueType> {
  readonly key: Key;
  readonly value: ValueOf<V>;
}

/** The entries of a table, which may not fit into memory. */
export interface StateEntries<Entry> extends Iterable<Entry> {
  has(key: number): boolean;
}

export interface RunningElement extends StateEntry<'PROCESS_INSTANCE'> {
  /** Epoch milliseconds, or 0 if the start is unknown. */
  readonly startedMs: number;
  /** The number of inner instances that a multi-instance body will have. */
  readonly cardinality: number;
  /** Tokens that wait in front of joining gateways, by the flow that they came over. */
  readonly waitingTokens: readonly { readonly sequenceFlowId: string; readonly count: number }[];
}

export interface RunningJob extends StateEntry<'JOB'> {
  readonly phase: 'WAITING' | 'ACTIVATED' | 'BACKING_OFF' | 'BLOCKED';
  readonly keptResult?: KeptJobResult | undefined;
  readonly createdMs: number;
  /** The attributes of a job-based user task that has been assigned or updated. */
  readonly taskAttributes?: UserTaskAttributes | undefined;
}

export interface RunningUserTask extends StateEntry<'USER_TASK'> {
  readonly state: 'CREATING' | 'CREATED' | 'ASSIGNING' | 'UPDATING' | 'COMPLETING' | 'CANCELING';
}

export interface RunningBatchOperation {
  readonly value: ValueOf<'BATCH_OPERATION_CREATION'>;
  readonly state: 'CREATED' | 'ACTIVE' | 'SUSPENDED';
  /** The items that the partition has yet to execute. */
  readonly openItems: Iterable<BatchOperationItem>;
}

export interface Purge {
  /** The change id of the purge, or 0 if there was no purge. */
  readonly changeId: number;
  /**
   * The key that was generated for the purge. Resources that were deployed before the purge have lower keys, and later resources
   * have higher keys.
   */
  readonly key: number;
}

export interface RunningState {
  readonly position: number;
  /** The last purge, with the position of the command that has deleted the state. Absent if there was no purge. */
  readonly purge?: Purge & { readonly commandPosition: number };
  readonly processes: Iterable<StateEntry<'PROCESS'>>;
  /**
   * The deleted process definitions that wait for their last instances to end. There is one entry for each definition and
   * partition.
   */
  readonly drainingDefinitions: readonly ValueOf<'PROCESS_DRAINING'>[];
  readonly decisionRequirements: Iterable<StateEntry<'DECISION_REQUIREMENTS'>>;
  readonly decisions: Iterable<StateEntry<'DECISION'>>;
  readonly forms: Iterable<StateEntry<'FORM'>>;
  readonly resources: Iterable<StateEntry<'RESOURCE'>>;
  /** The process instances and their element instances, in ascending order of their keys. */
  readonly elements: StateEntries<RunningElement>;
  readonly jobs: StateEntries<RunningJob>;
  readonly suspensions: Iterable<
    StateEntry<'PROCESS_INSTANCE_SUSPENSION'> & { readonly suspendedMs: number }
  >;
  /** The native user tasks. */
  readonly userTasks: StateEntries<RunningUserTask>;
  readonly jobPolicies: Iterable<{ readonly value: ValueOf<'JOB_POLICY'> }>;
  readonly permitLedgers: Iterable<Pick<ValueOf<'JOB_PERMIT'>, 'limitKey' | 'ledger'>>;
  readonly globalListeners: readonly ValueOf<'GLOBAL_LISTENER'>[];
  readonly incidents: StateEntries<StateEntry<'INCIDENT'> & { readonly createdMs: number }>;
  readonly variables: Iterable<StateEntry<'VARIABLE'>>;
  readonly clusterVariables: Iterable<StateEntry<'CLUSTER_VARIABLE'>>;
  readonly timers: StateEntries<StateEntry<'TIMER'>>;
  readonly signalSubscriptions: StateEntries<StateEntry<'SIGNAL_SUBSCRIPTION'>>;
  readonly conditionalSubscriptions: StateEntries<StateEntry<'CONDITIONAL_SUBSCRIPTION'>>;
  /** The subscriptions that a message would still correlate with. */
  readonly messageSubscriptions: StateEntries<StateEntry<'PROCESS_MESSAGE_SUBSCRIPTION'>>;
  readonly messageStartEventSubscriptions: StateEntries<StateEntry<'MESSAGE_START_EVENT_SUBSCRIPTION'>>;
  readonly batchOperations: Iterable<RunningBatchOperation>;
  /** The most recent deletions of history. The read model may already have applied some of them. */
  readonly historyDeletions: Iterable<ValueOf<'HISTORY_DELETION'>>;
}
