/** The rows of evaluated decisions. `storage/schema.ts` explains the columns that many tables have. */

export interface DecisionInstanceTables {
  readonly decisionInstances: DecisionInstanceRow;
}

export const DECISION_STATES = ['EVALUATED', 'FAILED'] as const;

export interface DecisionInstanceRow {
  /** A local row id, which each read model file assigns independently. */
  readonly key: number;
  readonly evaluation: number;
  /** The 1-based index of the decision within its evaluation. */
  readonly number: number;
  readonly decision: number;
  readonly rootDecision: number;
  readonly requirements: number;
  readonly decisionId: string;
  readonly name: string;
  readonly version: number;
  readonly type: string;
  readonly tenantId: string;
  readonly instance: number | null;
  readonly elementInstance: number | null;
  readonly definition: number | null;
  readonly evaluatedMs: number;
  /** An index in `DECISION_STATES`. */
  readonly state: number;
  readonly failure: string | null;
  readonly result: string;
  readonly inputs: string;
  readonly rules: string;
}
