/** The rows of cluster variables. `storage/schema.ts` explains the columns that many tables have. */

export interface ClusterVariableTables {
  readonly clusterVariableMetadata: ClusterVariableMetadataRow;
  readonly clusterVariables: ClusterVariableRow;
}

export interface ClusterVariableRow {
  readonly key: number;
  /** The id of the tenant, which is empty for a global variable. */
  readonly tenantId: string;
  readonly name: string;
  readonly value: string;
  /** 1 if the variable is of the kind SECRET_REFERENCE. */
  readonly refersToSecrets: number;
}

/** The metadata of a cluster variable. A variable without metadata has no row. */
export interface ClusterVariableMetadataRow {
  readonly key: number;
  /** The variable's metadata, as a JSON object. */
  readonly metadata: string;
}
