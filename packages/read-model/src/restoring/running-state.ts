/**
 * Everything that is there in a partition after one of its records, as the engine knows it. It stands in for the records
 * that have been compacted: what they had started, and what of it still runs.
 */
import type { BatchOperationItem, Key, UserTaskAttributes, ValueOf, ValueType } from '@grevy/protocol';

export interface StateEntry<V extends ValueType> {
  readonly key: Key;
  readonly value: ValueOf<V>;
}

export interface RunningElement extends StateEntry<'PROCESS_INSTANCE'> {
  /** Epoch milliseconds; 0 if nobody knows any more. */
  readonly startedMs: number;
  /** Of a multi-instance body: how many inner instances it will have. */
  readonly cardinality: number;
  /** Tokens that wait in front of joining gateways, by the flow that they came over. */
  readonly waitingTokens: readonly { readonly sequenceFlowId: string; readonly count: number }[];
}

export interface RunningJob extends StateEntry<'JOB'> {
  readonly phase: 'WAITING' | 'ACTIVATED' | 'BACKING_OFF' | 'BLOCKED';
  readonly createdMs: number;
  /** Of a job-based user task that has been assigned or updated. */
  readonly taskAttributes?: UserTaskAttributes | undefined;
}

export interface RunningUserTask extends StateEntry<'USER_TASK'> {
  readonly state: 'CREATING' | 'CREATED' | 'ASSIGNING' | 'UPDATING' | 'COMPLETING' | 'CANCELING';
}

export interface RunningBatchOperation {
  readonly value: ValueOf<'BATCH_OPERATION_CREATION'>;
  readonly state: 'CREATED' | 'ACTIVE' | 'SUSPENDED';
  /** What the partition has yet to execute. */
  readonly openItems: Iterable<BatchOperationItem>;
}

export interface Purge {
  /** 0 if there was none. */
  readonly changeId: number;
  /** Higher than the key of anything that was deployed before, and lower than any later one. */
  readonly key: number;
}

export interface RunningState {
  readonly position: number;
  /** The last one, with the position of the command that has deleted the state; absent if there was none. */
  readonly purge?: Purge & { readonly commandPosition: number };
  readonly processes: readonly StateEntry<'PROCESS'>[];
  readonly decisionRequirements: readonly StateEntry<'DECISION_REQUIREMENTS'>[];
  readonly decisions: readonly StateEntry<'DECISION'>[];
  readonly forms: readonly StateEntry<'FORM'>[];
  readonly resources: readonly StateEntry<'RESOURCE'>[];
  /** Process instances and what is in them, ascending by key. */
  readonly elements: Iterable<RunningElement>;
  readonly jobs: Iterable<RunningJob>;
  /** The native ones. */
  readonly userTasks: Iterable<RunningUserTask>;
  readonly globalListeners: readonly ValueOf<'GLOBAL_LISTENER'>[];
  readonly incidents: Iterable<StateEntry<'INCIDENT'> & { readonly createdMs: number }>;
  readonly variables: Iterable<StateEntry<'VARIABLE'>>;
  readonly clusterVariables: Iterable<StateEntry<'CLUSTER_VARIABLE'>>;
  readonly timers: Iterable<StateEntry<'TIMER'>>;
  readonly signalSubscriptions: Iterable<StateEntry<'SIGNAL_SUBSCRIPTION'>>;
  readonly conditionalSubscriptions: Iterable<StateEntry<'CONDITIONAL_SUBSCRIPTION'>>;
  /** Those that a message would still correlate with. */
  readonly messageSubscriptions: Iterable<StateEntry<'PROCESS_MESSAGE_SUBSCRIPTION'>>;
  readonly messageStartEventSubscriptions: Iterable<StateEntry<'MESSAGE_START_EVENT_SUBSCRIPTION'>>;
  readonly batchOperations: Iterable<RunningBatchOperation>;
  /** The latest ones, whether the read model has seen them or not. */
  readonly historyDeletions: Iterable<ValueOf<'HISTORY_DELETION'>>;
}
