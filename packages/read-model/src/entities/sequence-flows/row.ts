/** The rows of taken sequence flows and their counters. `storage/schema.ts` explains the columns that many tables have. */

export interface SequenceFlowTables {
  readonly takenFlows: TakenFlowRow;
  /**
   * The sequence flows that were taken after a gap in the history, with one row per log record. An older database file may later
   * be merged in to fill the gap. If both files have a record, these rows prevent it from being counted twice.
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
