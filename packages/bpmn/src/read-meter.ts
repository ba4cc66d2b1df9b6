/** Measures the work of reading a file during a deployment, so that the caller can enforce a budget (ADR 185). */
import type { XmlMeter } from '@grevy/xml';

/** Counts the work of reading a file. Each method may throw, which aborts the reading with that error. */
export interface ReadMeter extends XmlMeter {
  /** Counts flow nodes and sequence flows, before they are checked and built. */
  elements(count: number): void;
  /** Counts an expression, before it is compiled. */
  feelText(text: string): void;
  /** Counts the steps that the expressions and timers of start events have taken. */
  evaluationSteps(count: number): void;
  /** The number of evaluation steps that the budget still allows. */
  readonly evaluationStepsLeft: number;
  /**
   * Counts the characters of a rejection message. They are limited too, because the message may quote one long name many times.
   */
  errorCharacters(count: number): void;
}
