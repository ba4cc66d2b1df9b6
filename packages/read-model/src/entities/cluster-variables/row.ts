/** The rows of cluster variables. `storage/schema.ts` explains the columns that many tables have. */

export interface ClusterVariableTables {
  readonly clusterVariables: ClusterVariableRow;
}

export interface ClusterVariableRow {
  readonly key: number;
  /** Empty for a global variable. */
  readonly tenantId: string;
  readonly name: string;
  readonly value: string;
}
