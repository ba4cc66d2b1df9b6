/** The rows of taken sequence flows and their counters. `storage/schema.ts` explains the columns that many tables have. */

export interface SequenceFlowTables {
  readonly takenFlows: TakenFlowRow;
  /**
   * The flows that were taken after a gap in the history. There is one row for each record, so that a merge with an older file
   * can tell which records both files have counted.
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
