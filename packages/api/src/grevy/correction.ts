/** The request that corrects variables for the steps with incidents, and its result (spec 13 §9.7). */
import { MAX_CORRECTED_INCIDENTS } from '@grevy/protocol';
import { MAX_REFRESHED_COPIES } from '../limits.js';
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
    /** The process or element whose `variables` are meant, and whose variables the edits without a `scopeKey` refer to. */
    scopeId: optional(text),
    refresh: optional(listOf(text, MAX_REFRESHED_COPIES)),
    /** Also computes the copies of running steps and called processes again, unless they were changed since. */
    refreshCopies: optional(flag),
    /** Overrides the rejections of a result that looks like a mistake (`isOverridable` of `@grevy/protocol/correction-words`). */
    force: optional(flag),
    /** Responds with the `changes` alone, as servers since 1.5 can. */
    reportChanges: optional(flag),
    /** Responds with all that a dry run does. */
    reportResult: optional(flag),
    operationReference: optional(int64),
  },
  'refused',
);

/** Values are JSON text, so that numbers stay exact, and have "(hidden)" for their masked parts. Null stands for no value. */
const stepInput = object({
  /** As the step sees it. */
  path: text,
  before: nullable(text),
  after: nullable(text),
  /** Two masked values look the same, so this says whether the correction reaches the input. */
  isChanged: flag,
});

export type StepInput = Result<typeof stepInput>;

/** A value that can be edited with its `path` and `scopeKey`. */
const editableField = object({
  path: text,
  scopeKey: key,
  /** The process or the element with that key. */
  elementId: text,
  /** Also known for a masked value. MISSING is a variable or a last field that the step reads, but that does not exist. */
  type: choice('STRING', 'NUMBER', 'BOOLEAN', 'NULL', 'LIST', 'OBJECT', 'MISSING'),
  /** The JSON text before the correction, or null if it is MISSING. It can be sent as `expected`. */
  value: nullable(text),
  /** Whether the value or a part of it is hidden. */
  isMasked: flag,
});

export type EditableField = Result<typeof editableField>;

/** Objects and lists are listed by their single values. A connector's `error`, URLs and credentials are left out. */
const correctedStep = object({
  incidentKey: key,
  elementId: text,
  elementInstanceKey: key,
  /** The inputs of the retried step: its mapped ones, or without input mappings every variable that it sees. Changed inputs come first. */
  inputs: listOf(stepInput),
  /** The case's own values that the step reads, traced through input mappings, loop items and call activities. */
  fields: listOf(editableField),
  /** The copies that the step sees. Editing one does not correct the case. */
  copies: listOf(editableField),
  /** Whether one of the three lists is cut off, or lacks values that the caller may not read. */
  isIncomplete: flag,
});

export type CorrectedStep = Result<typeof correctedStep>;

/** Only `changes` is there for `reportChanges`. */
export const correctionResult = object({
  changes: listOf(correctedVariable),
  kept: optional(listOf(keptValue)),
  hasMoreKept: optional(flag),
  /** In the order of the request's incidents. */
  steps: optional(listOf(correctedStep)),
  /** Whether there are more incidents than `steps`. */
  hasMoreSteps: optional(flag),
});

type AnyCorrectionResult = Result<typeof correctionResult>;

/** The response to a dry run, and to `reportResult`. */
export type CorrectionPreview = {
  readonly [Name in keyof AnyCorrectionResult]: NonNullable<AnyCorrectionResult[Name]>;
};
