/** The rows of batch operations. `storage/schema.ts` explains the columns that many tables have. */

export interface BatchOperationTables {
  readonly batchOperations: BatchOperationRow;
}

export interface BatchOperationRow {
  /** A local row id, which each read model file assigns independently. */
  readonly key: number;
  readonly batchOperationKey: string;
  readonly type: string;
  readonly state: string;
  /** Only older releases have used this column. */
  readonly plan: string;
  readonly actorId: string | null;
  readonly startedMs: number;
  readonly endedMs: number | null;
  readonly total: number;
  readonly failed: number;
  readonly completed: number;
  /** The ids of the operation's tenants as a JSON list, or null for all tenants. */
  readonly tenantIds: string | null;
  /** A JSON object with the state of each partition by its id. */
  readonly partitionStates: string;
  readonly changedMs: number;
  readonly actorType: string | null;
  readonly errors: string | null;
}
