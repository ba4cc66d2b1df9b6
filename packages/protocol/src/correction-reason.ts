/** Why a correction was rejected (spec 13 §9.7). A reason names variables but no values, which may be masked. */

export interface CorrectionScope {
  readonly elementId: string;
  readonly scopeKey: string;
}

export interface OutdatedCopy extends CorrectionScope {
  readonly name: string;
  /** Whether the sender may request that the outdated copy of the variable is recomputed. */
  readonly isRefreshable: boolean;
}

/**
 * The kinds of places that may still hold a variable's old value after a correction, such as a local copy, a called process
 * instance or a job.
 */
export const KEPT_VALUE_KINDS = [
  'COPY',
  'CALLED_PROCESS',
  'SOURCE',
  'CALLER',
  'JOB',
  'SUBSCRIPTION',
  'PROPERTY',
  'LOOP',
  'RESULT',
] as const;
export type KeptValueKind = (typeof KEPT_VALUE_KINDS)[number];

/**
 * Why an edit of a running loop's rows has no effect:
 * - FINISHED: the loop has already processed the rows with their old values
 * - SAME_INPUTS: as FINISHED, and nothing else changes, so the failed iteration gets the same inputs again
 */
export const ROW_PROBLEMS = ['FINISHED', 'SAME_INPUTS'] as const;
export type RowProblem = (typeof ROW_PROBLEMS)[number];

export interface NamedRows {
  readonly problem: RowProblem;
  /** The names of the first few affected loop items, such as `items[2]`, or `item 2` if an expression computes the collection. */
  readonly names: readonly string[];
  readonly count: number;
}

/**
 * How a change violates the rule that a running loop's list keeps its length and its order:
 * - LENGTH: the list gains or loses rows
 * - ORDER: several rows are replaced, so they may have moved
 * - SELECTION: the loop's input collection would have other rows, or another order
 * - UNMATCHED: the list has changed so much since the loop began that an edited row's item cannot be found
 * - OUTPUT: the loop's output collection has the name of the list, which it hides and will replace
 * - MIGRATED: the loop has kept the items of an earlier version's input collection, which read the list
 */
export type LoopProblem = 'LENGTH' | 'ORDER' | 'SELECTION' | 'UNMATCHED' | 'OUTPUT' | 'MIGRATED';

export interface LoopFault {
  readonly kind: 'KEPT_LOOP_ITEM';
  readonly stepId: string;
  /** The loop's input element, or its ID if it has none. */
  readonly name: string;
  readonly problem: LoopProblem;
  /** The path of the list. */
  readonly list: string;
}

/** Why the placeholder of a masked value in a request cannot be replaced by the stored value. */
export type PlaceholderProblem = 'NO_STORED_VALUE' | 'MOVED_ROWS' | 'UNRECOGNIZED_ROW' | 'TOO_LARGE';

/** The reasons why corrected variable values would not take effect in the BPMN element `stepId`. */
export type CorrectionObstacle = { readonly stepId: string } & (
  | { readonly kind: 'OUTDATED_COPIES'; readonly copies: readonly OutdatedCopy[] }
  | { readonly kind: 'DROPPED_FIELD'; readonly name: string; readonly variable: string }
  | { readonly kind: 'RECOMPUTED_COPY'; readonly name: string; readonly sources: readonly string[] }
  | { readonly kind: 'MASKED_ROW'; readonly rows: NamedRows }
  | {
      readonly kind: 'RESTORED_RESULT' | 'APPLIED_OUTPUT' | 'KEPT_JOB_TYPE' | 'SUBMITTED_VARIABLE';
      readonly name: string;
    }
);

/** Why the path of an edit does not fit the stored value. */
export type PathProblem = 'MISSING' | 'NOT_AN_OBJECT' | 'NOT_A_LIST' | 'BEYOND_LIST';

export type CorrectionReason =
  | CorrectionObstacle
  | LoopFault
  | {
      readonly kind: 'INVALID_PATH';
      readonly path: string;
      /** The beginning of the path, up to the part that has the problem. */
      readonly part: string;
      readonly problem: PathProblem;
    }
  | { readonly kind: 'OVERLAPPING_EDITS'; readonly path: string; readonly otherPath: string }
  | { readonly kind: 'UNEXPECTED_VALUE'; readonly path: string; readonly isMasked?: true }
  | {
      readonly kind: 'AMBIGUOUS_NAME';
      readonly name: string;
      readonly scopes: readonly CorrectionScope[];
      /**
       * Why the variable name is ambiguous. If true, it occurs in the scopes of different incidents. If false, it occurs in
       * several nested scopes of one incident.
       */
      readonly isAcrossIncidents: boolean;
    }
  | {
      readonly kind: 'FIELD_OF_INPUT';
      readonly stepId: string;
      readonly name: string;
      /** The variable that has the field. */
      readonly variable: string;
      /** The path of the field. It is absent if a part of the path may be masked. */
      readonly path?: string | undefined;
      /** The variables from which a mapping or a loop computes `variable`. */
      readonly sources: readonly string[];
      /**
       * The ID of the process. It is set if the rejection may be a false alarm, because no input mapping shows which variables
       * the worker reads. The client can repeat the request with this scope to create the variable anyway.
       */
      readonly scopeId?: string | undefined;
    }
  | { readonly kind: 'OTHER_CASE'; readonly stepId: string; readonly name: string; readonly variable: string }
  | { readonly kind: 'PATH_AS_NAME'; readonly name: string; readonly variable: string }
  | { readonly kind: 'UNRESOLVED_PLACEHOLDER'; readonly name: string; readonly problem: PlaceholderProblem }
  | {
      readonly kind: 'INCIDENT_OUTSIDE_SCOPE';
      readonly step: CorrectionScope;
      readonly scopes: readonly CorrectionScope[];
    }
  | { readonly kind: 'SCOPE_WITHOUT_INCIDENT'; readonly scopeKey: string }
  | { readonly kind: 'UNKNOWN_COPY'; readonly name: string }
  | { readonly kind: 'MISSING_STEP' | 'TASK_LISTENERS'; readonly stepId: string }
  | { readonly kind: 'SEVERAL_HIERARCHIES' | 'BUDGET_SPENT' | 'TOO_LARGE' | 'TOO_MANY_SCOPES' };

/** Encodes a rejection reason as JSON, which replaces the rejection text in the response to a correction or an edit. */
export function encodeCorrectionReason(reason: CorrectionReason): string {
  return JSON.stringify(reason);
}

/** Decodes a rejection reason. Returns undefined for the plain text of a general rejection, such as a missing permission. */
export function decodeCorrectionReason(text: string): CorrectionReason | undefined {
  return text.startsWith('{') ? (JSON.parse(text) as CorrectionReason) : undefined;
}
