/** The rows of decision definitions. `storage/schema.ts` explains the columns that many tables have. */

export interface DecisionDefinitionTables {
  readonly decisions: DecisionRow;
}

export interface DecisionRow {
  readonly key: number;
  readonly decisionId: string;
  readonly name: string;
  readonly version: number;
  /** The key of the decision requirements graph that contains the decision. */
  readonly requirements: number;
  readonly tenantId: string;
  readonly isDeleted: number;
}
