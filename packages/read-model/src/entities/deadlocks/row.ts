/** The rows of deadlocks. They are derived from the tokens and the element instances of a scope (ADR 301). */

export interface DeadlockTables {
  readonly deadlocks: DeadlockRow;
}

/** A join at which a token waits, and which can never fire. */
export interface DeadlockRow {
  /** The key of the join's flow scope, which is the process instance or the enclosing sub-process. */
  readonly scope: number;
  readonly element: number;
  readonly instance: number;
  /** A JSON list of the IDs of the incoming flows that no token can reach. */
  readonly unreachableFlowIds: string;
  /** The number of other deadlocked joins that lead to this one. The join with the fewest is the cause. */
  readonly upstreamDeadlocks: number;
}
