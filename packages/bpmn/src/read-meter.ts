/** Counts the work of reading a file that is being deployed, for a caller who has a budget (ADR 185). */
import type { XmlMeter } from '@grevy/xml';

/** Each method may throw, which ends the reading with that error. */
export interface ReadMeter extends XmlMeter {
  /** Flow nodes and sequence flows, before they are checked and built. */
  elements(count: number): void;
  /** An expression, before it is compiled. */
  feelText(text: string): void;
  /** Steps that the expressions and timers of start events have taken. */
  evaluationSteps(count: number): void;
  /** How many more of those the budget allows. */
  readonly evaluationStepsLeft: number;
  /** Characters of the text of a rejection, which may quote one long name many times. */
  errorCharacters(count: number): void;
}
