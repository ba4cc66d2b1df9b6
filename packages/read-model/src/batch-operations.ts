/** What the one who carries out a batch operation writes down, so that it can be followed, and goes on after a restart. */

export type BatchOperationState =
  'ACTIVE' | 'CANCELED' | 'COMPLETED' | 'CREATED' | 'FAILED' | 'PARTIALLY_COMPLETED' | 'SUSPENDED';

export interface NewBatchOperation {
  /** Chosen by the caller; unique. */
  readonly batchOperationKey: string;
  readonly batchOperationType: string;
  /** What the caller needs to go on with it after a restart, as JSON text; the read model does not look at it. */
  readonly plan: string;
  readonly actorId: string | null;
  /** Those whose entities it touches: only who may see all of them sees the operation. Undefined: all tenants. */
  readonly tenantIds: readonly string[] | undefined;
  readonly nowMs: number;
}

export interface BatchOperationItem {
  /** Key of the instance, incident or decision instance that the operation changes. */
  readonly itemKey: string;
  readonly processInstanceKey: string;
}

export type ItemOutcome = {
  readonly itemKey: string;
  readonly nowMs: number;
} & (
  | { readonly state: 'COMPLETED' | 'SKIPPED' | 'CANCELED' }
  | { readonly state: 'FAILED'; readonly errorMessage: string }
);

/** Everything is stored when the promise resolves. Rows are read as `batch-operations` and `batch-operation-items`. */
export interface BatchOperations {
  create(operation: NewBatchOperation): Promise<void>;
  /** Items that the operation has already are left as they are. */
  addItems(batchOperationKey: string, items: readonly BatchOperationItem[]): Promise<void>;
  finishItems(batchOperationKey: string, outcomes: readonly ItemOutcome[]): Promise<void>;
  /** An end state sets the end date. */
  setState(batchOperationKey: string, state: BatchOperationState, nowMs: number): Promise<void>;
  /** Plans of the operations that are neither finished nor cancelled. */
  unfinished(): Promise<
    readonly {
      readonly batchOperationKey: string;
      readonly batchOperationType: string;
      readonly state: BatchOperationState;
      readonly plan: string;
    }[]
  >;
  /**
   * Removes finished process instances from the history, with all that belongs to them.
   * @returns the keys that were not removed because the instance is running or unknown
   */
  deleteHistory(processInstanceKeys: readonly string[]): Promise<readonly string[]>;
  /** Removes evaluations of single decisions from the history; those that are not there are ignored. */
  deleteDecisionInstances(decisionEvaluationInstanceKeys: readonly string[]): Promise<void>;
}
