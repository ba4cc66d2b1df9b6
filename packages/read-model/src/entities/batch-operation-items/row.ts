/** The rows of the items of batch operations. `storage/schema.ts` explains the columns that many tables have. */

export interface BatchItemTables {
  readonly batchOperationItems: BatchItemRow;
}

export interface BatchItemRow {
  /** A local row id, which each read model file assigns independently. */
  readonly key: number;
  /** The `key` of a row of `batchOperations`. */
  readonly operation: number;
  readonly itemKey: string;
  readonly instance: number;
  readonly state: string;
  readonly processedMs: number | null;
  readonly errorMessage: string | null;
  readonly partition: number;
}
