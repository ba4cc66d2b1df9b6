/** The rows that link restarted instances, and what a restart needs to know about a termination (ADR 320). */

export interface RestartTables {
  readonly instanceRestarts: RestartLinkRow & InstanceRestartRow;
  readonly removedRestarts: RestartLinkRow;
  readonly terminatingElements: TerminatingElementRow;
}

/**
 * The link from a restarted instance to its source. The row belongs to the new instance, whose partition may differ from the
 * source's.
 */
export interface RestartLinkRow {
  readonly instance: number;
  readonly source: number;
  /** An index in `RESTART_POINTS`. */
  readonly point: number;
}

export interface InstanceRestartRow {
  /** The log position of the restart. Variable values that were written before it are copies from the original instance. */
  readonly since: number;
  readonly hasFirstVariables: number;
  /**
   * A restart copies variables from the original instance, and those may repeat older variable values of that instance. This
   * field lists such older values, as a JSON list of `WrittenValue`. Masking needs them to recognize the repetitions (see
   * `queries/restarts/repeated-values.ts`).
   */
  readonly writtenValues: string;
  /**
   * This field and the next two come from the RESTARTED event, with the lists as JSON. They are null or empty for a restart
   * before feature level 12.
   */
  readonly restoredProgress: string | null;
  readonly restoredActivities: string | null;
  readonly notice: string | null;
  /** The correlation key of a start message, if the instance has taken its lock over from its source. */
  readonly lockedKey: string | null;
}

/**
 * Records the log position at which an element instance began to terminate, which a restart needs. Such a row is written only for
 * root process instances, user tasks, elements with timers, and scopes with tokens waiting at joins.
 */
export interface TerminatingElementRow {
  readonly key: number;
  readonly instance: number;
  readonly since: number;
  /** A copy of the scope's column `tokens`, which is cleared when the scope ends. */
  readonly tokens: string | null;
  /** A JSON object with the due date and the repetitions of each canceled timer, by event ID. It is null if they are unknown. */
  readonly timers: string | null;
}
