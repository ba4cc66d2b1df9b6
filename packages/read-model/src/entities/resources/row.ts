/** The rows of forms, RPA scripts and deployed files. `storage/schema.ts` explains the columns that many tables have. */

export interface ResourceTables {
  readonly forms: FormRow;
  readonly linkedResources: LinkedResourceRow;
  readonly resourceDeployments: ResourceDeploymentRow;
  readonly deployedFiles: DeployedFileRow;
  readonly resources: ResourceRow;
}

export interface FormRow {
  readonly key: number;
  readonly formId: string;
  readonly version: number;
  readonly resourceName: string;
  readonly tenantId: string;
  readonly isDeleted: number;
}

/** A deployed file that tasks link to, such as an RPA script. */
export interface LinkedResourceRow {
  readonly key: number;
  readonly resourceId: string;
  readonly version: number;
  readonly versionTag: string;
  readonly resourceName: string;
  readonly tenantId: string;
  readonly isDeleted: number;
}

/** Records which deployment has created a row of `linkedResources`. */
export interface ResourceDeploymentRow {
  readonly key: number;
  readonly deployment: number;
}

/** Records which deployment has created a process definition or a decision requirements graph. */
export interface DeployedFileRow {
  readonly deployment: number;
  readonly key: number;
}

/**
 * The deployed file of a process definition, a decision requirements graph, a form or an RPA script. The row has the key of that
 * entity.
 */
export interface ResourceRow {
  readonly key: number;
  /** The content of the file, compressed with deflate. */
  readonly content: Uint8Array;
}
