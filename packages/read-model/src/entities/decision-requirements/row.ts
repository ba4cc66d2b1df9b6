/** The rows of decision requirements graphs. `storage/schema.ts` explains the columns that many tables have. */

export interface DecisionRequirementsTables {
  readonly decisionRequirements: DecisionRequirementsRow;
}

export interface DecisionRequirementsRow {
  readonly key: number;
  readonly requirementsId: string;
  readonly name: string;
  readonly version: number;
  readonly resourceName: string;
  readonly tenantId: string;
  readonly isDeleted: number;
}
