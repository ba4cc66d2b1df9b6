/** The types that describe how far the read model has progressed, and what has just changed. */
import type { Change } from '@grevy/api';

/** The read model's progress through the log of one partition. */
export interface Progress {
  readonly partitionId: number;
  /** The position of the last record that the read model shows. */
  readonly position: number;
  /** The timestamp of the last record, in epoch milliseconds. */
  readonly recordTimeMs: number;
  /** Epoch milliseconds since which history is complete; undefined if it always was. */
  readonly completeSinceMs: number | undefined;
  /** The gaps in the history, oldest first. A gap is left out once retention would have deleted its data anyway. */
  readonly gaps?: readonly HistoryGap[];
}

/** A gap in the read model: it lacks some or all of the log records after `fromPosition`, up to `untilPosition`. */
export interface HistoryGap {
  readonly fromPosition: number;
  /** The start of the gap in epoch milliseconds, or 0 if the gap reaches back to the beginning. */
  readonly fromMs: number;
  readonly untilPosition: number;
  readonly untilMs: number;
  /** Whether an operator has accepted the loss of this history. */
  readonly isAccepted: boolean;
}

export type { Change };

/** A change that may have affected any instance or definition. */
export const ANY_CHANGE: Change = {
  processInstanceKeys: [],
  processDefinitionKeys: [],
  hasAllDefinitions: false,
  isIncomplete: true,
};
