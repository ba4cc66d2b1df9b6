/** The rows that link restarted instances, and what a restart needs to know about a termination (ADR 320). */

export interface RestartTables {
  readonly instanceRestarts: RestartLinkRow & InstanceRestartRow;
  readonly removedRestarts: RestartLinkRow;
  readonly terminatingElements: TerminatingElementRow;
}

/** The row belongs to the new instance, whose partition may differ from that of its source. */
export interface RestartLinkRow {
  readonly instance: number;
  readonly source: number;
  /** An index in `RESTART_POINTS`. */
  readonly point: number;
}

export interface InstanceRestartRow {
  /** All values that were written before this position are copies. */
  readonly since: number;
  readonly hasFirstVariables: number;
  /** A JSON list of `WrittenValue`; see `queries/restarts/repeated-values.ts`. */
  readonly writtenValues: string;
  /** These are the fields of RESTARTED, with the lists as JSON. They are null or empty for a restart before feature level 12. */
  readonly restoredProgress: string | null;
  readonly restoredActivities: string | null;
  readonly notice: string | null;
}

/** Root instances, user tasks and scopes with tokens at joins get this row when their termination begins. */
export interface TerminatingElementRow {
  readonly key: number;
  readonly instance: number;
  readonly since: number;
  /** The column of the scope, which the end of the scope clears. */
  readonly tokens: string | null;
}
