/** The rows of taken sequence flows and their counters. `storage/schema.ts` explains the columns that many tables have. */

export interface SequenceFlowTables {
  readonly takenFlows: TakenFlowRow;
  /**
   * The sequence flows that were taken after a gap in the history, with one row per log record. When an older read model file is
   * merged in, these rows prevent counting a record twice that both files have.
   */
  readonly flowsAfterGaps: TakenFlowRow;
  readonly flowCounts: FlowCountRow;
}

export interface TakenFlowRow {
  readonly instance: number;
  readonly element: number;
  /** How often the process instance has taken the flow. */
  readonly taken: number;
  readonly since: number;
}

export interface FlowCountRow {
  readonly element: number;
  readonly n: number;
}
