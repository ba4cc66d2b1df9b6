/** Defines the findings that a simulation reports about a process. */
import type { Step } from '../scenario/step.js';

export type FindingKind =
  /** The files cannot be deployed. */
  | 'refused'
  /** The instance is deadlocked: its tokens wait for each other for ever. */
  | 'stuck'
  /** A message arrived before the instance was waiting for it, and the instance waits for it afterwards. */
  | 'message-too-early'
  /** The simulation found no values that make the condition of a conditional event true. */
  | 'unmet-condition'
  | 'uncaught-error'
  /** A gateway has no flow to take. */
  | 'no-flow'
  | 'incident'
  | 'endless'
  /** Parallel paths merge without a join, so the following elements run once for each path. */
  | 'done-twice'
  /** Two conditions of an exclusive gateway are true for the same values, so the order of the flows in the file decides. */
  | 'overlapping-conditions'
  /** The model proves that no token can come to an element. */
  | 'never-reached';

export interface Finding {
  readonly kind: FindingKind;
  readonly processId: string;
  /** The elements at which the problem appears. */
  readonly elementIds: readonly string[];
  /** A description of the problem and how to fix it. */
  readonly message: string;
  /** The seed that reproduces the path with the problem, or undefined if the finding is based on all paths. */
  readonly seed: number | undefined;
  /** The steps of the path that shows the problem. */
  readonly steps: readonly Step[];
}

/**
 * An element that no simulated path has reached, although other values or events may lead there. This is not an error in the
 * model.
 */
export interface NotReached {
  readonly processId: string;
  readonly elementId: string;
  /** The conditions of the element's incoming flows. */
  readonly conditions: readonly string[];
}

/**
 * A warning that two conditions of an exclusive gateway may both be true. Either they test unrelated variables, or not all of the
 * conditions could be compared.
 */
export interface PossibleOverlap {
  readonly processId: string;
  /** The ID of the gateway. */
  readonly elementId: string;
  readonly message: string;
}
