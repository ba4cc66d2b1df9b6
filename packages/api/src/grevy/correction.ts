/** The request that corrects variables for the steps with incidents, and its result (spec 13 §9.7). */
import { MAX_CORRECTED_INCIDENTS } from '@grevy/protocol';
import { MAX_CHECKED_CASES, MAX_REFRESHED_COPIES } from '../limits.js';
import { listOf, object } from '../schema/composites.js';
import type { Result } from '../schema/result.js';
import { choice, document, flag, int64, key, text } from '../schema/scalars.js';
import { nullable, optional } from '../schema/schema.js';
import { correctedVariable, keptValue, variableEdits } from './variable-edits.js';

/** The body of `POST /grevy/incidents/{key}/correction` and of its `/dry-run`. */
export const correctionRequest = object(
  {
    edits: optional(variableEdits),
    variables: optional(document),
    localVariables: optional(listOf(object({ scopeKey: key, variables: document }, 'refused'))),
    otherIncidentKeys: optional(listOf(key, MAX_CORRECTED_INCIDENTS - 1)),
    /** The ID of the process or element whose variables are changed by `variables` and by edits without a `scopeKey`. */
    scopeId: optional(text),
    refresh: optional(listOf(text, MAX_REFRESHED_COPIES)),
    /**
     * Whether to recompute the variables that mappings and call activities have copied from the corrected ones, in running steps
     * and called processes. The default is true. The copies around failed steps are refreshed in any case.
     */
    refreshCopies: optional(flag),
    /**
     * Applies the correction even if its result looks like a mistake (see `isOverridable` of `@grevy/protocol/correction-words`).
     */
    force: optional(flag),
    /** Requests a response that has only `changes`. */
    reportChanges: optional(flag),
    /** Requests the same full response that a dry run returns. */
    reportResult: optional(flag),
    operationReference: optional(int64),
  },
  'refused',
);

/**
 * One input of a step, before and after the correction. Values are JSON text, so that numbers stay exact, with "(hidden)" for
 * masked parts. Null means that there is no value.
 */
const stepInput = object({
  /** The path of the input in the step's own scope. */
  path: text,
  before: nullable(text),
  after: nullable(text),
  /** Whether the correction changes the input. `before` and `after` cannot show this if both are masked. */
  isChanged: flag,
});

export type StepInput = Result<typeof stepInput>;

/** A value that can be edited with its `path` and `scopeKey`. */
const editableField = object({
  path: text,
  scopeKey: key,
  /** The ID of the process or element whose instance has the key `scopeKey`. */
  elementId: text,
  /**
   * The type of the value, even if the value is masked. MISSING means that the step reads a variable or a final field that does
   * not exist.
   */
  type: choice('STRING', 'NUMBER', 'BOOLEAN', 'NULL', 'LIST', 'OBJECT', 'MISSING'),
  /**
   * The value before the correction as JSON text, or null if the variable or field does not exist. It can be sent as `expected`
   * in an edit.
   */
  value: nullable(text),
  /** Whether the value or a part of it is hidden. */
  isMasked: flag,
});

export type EditableField = Result<typeof editableField>;

/**
 * The values that a step with an incident reads. Objects and lists are flattened into single values. A connector's `error`, URLs
 * and credentials are left out.
 */
const correctedStep = object({
  incidentKey: key,
  elementId: text,
  elementInstanceKey: key,
  /** The inputs of the retried step: its mapped ones, or without input mappings every variable that it sees. Changed inputs come first. */
  inputs: listOf(stepInput),
  /**
   * The original variable values that the step's inputs come from. They are found by tracing the inputs back through input
   * mappings, multi-instance items and call activities.
   */
  fields: listOf(editableField),
  /**
   * The copies of variables that input mappings or call activities have made for the failed step. Editing a copy does not change
   * the variable that it was copied from.
   */
  copies: listOf(editableField),
  /** Whether `inputs`, `fields` or `copies` is truncated, or omits values that the caller may not read. */
  isIncomplete: flag,
});

export type CorrectedStep = Result<typeof correctedStep>;

/** The result of a correction. A response to `reportChanges` has only the field `changes`. */
export const correctionResult = object({
  changes: listOf(correctedVariable),
  kept: optional(listOf(keptValue)),
  hasMoreKept: optional(flag),
  /** The corrected steps, in the order of the request's incidents. */
  steps: optional(listOf(correctedStep)),
  /** Whether there are more incidents than `steps`. */
  hasMoreSteps: optional(flag),
});

/** The body of `POST /grevy/incidents/correction/dry-run`, which tries an empty correction in each case. */
export const caseChecksRequest = object(
  {
    cases: listOf(
      object(
        { incidentKey: key, otherIncidentKeys: optional(listOf(key, MAX_CORRECTED_INCIDENTS - 1)) },
        'refused',
      ),
      MAX_CHECKED_CASES,
    ),
  },
  'refused',
);

/** One item for each case, in the order of the request. */
export const caseChecksResult = object({
  items: listOf(object({ changes: listOf(correctedVariable), kept: listOf(keptValue), hasMoreKept: flag })),
});

type AnyCorrectionResult = Result<typeof correctionResult>;

/** The full result of a correction. It is returned for a dry run, and for a request with `reportResult`. */
export type CorrectionPreview = {
  readonly [Name in keyof AnyCorrectionResult]: NonNullable<AnyCorrectionResult[Name]>;
};
