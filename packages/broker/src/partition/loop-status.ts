/** The detailed status of a partition's loop, which the metrics read. */

export interface LoopStatus {
  /** Position of the last record that was given to the log. */
  readonly appendedPosition: number;
  readonly triedAppends: number;
  /** How often an append was deferred because earlier appends were still in flight. */
  readonly deferredAppends: number;
  readonly appendsInFlight: number;
  /** Commands that are not on the log yet. */
  readonly incomingCommands: number;
  /** The number of commands that the scheduled checks have written to the log and that are not yet processed, by intent. */
  readonly scheduledCommands: Readonly<Record<string, number>>;
}

/** The loop status of a replica that does not lead. */
export const IDLE_LOOP: LoopStatus = {
  appendedPosition: 0,
  triedAppends: 0,
  deferredAppends: 0,
  appendsInFlight: 0,
  incomingCommands: 0,
  scheduledCommands: {},
};
