/** The request that corrects variables for the steps with incidents (spec 13 §9.7). */
import { MAX_CORRECTED_INCIDENTS } from '@grevy/protocol';
import { MAX_REFRESHED_COPIES } from '../limits.js';
import { listOf, object } from '../schema/composites.js';
import type { Result } from '../schema/result.js';
import { choice, document, flag, int64, integer, key, text } from '../schema/scalars.js';
import { optional } from '../schema/schema.js';

export const correctionRequest = object(
  {
    variables: optional(document),
    localVariables: optional(listOf(object({ scopeKey: key, variables: document }, 'refused'))),
    otherIncidentKeys: optional(listOf(key, MAX_CORRECTED_INCIDENTS - 1)),
    scopeId: optional(text),
    refresh: optional(listOf(text, MAX_REFRESHED_COPIES)),
    reportChanges: optional(flag),
    operationReference: optional(int64),
  },
  'refused',
);

const correctedVariable = object({
  /** REFRESHED is a copy that was computed again. */
  kind: choice('CREATED', 'REPLACED', 'REFRESHED'),
  name: text,
  /** The process or the element that has the variable, and the number of its instances in which it was changed. */
  elementId: text,
  count: integer,
  /** The paths of the fields that a replaced object no longer has. */
  lostFields: listOf(text),
  /** Whether there are more than these, or the caller may not see them. */
  hasMoreLostFields: flag,
});

export type CorrectedVariable = Result<typeof correctedVariable>;

export const correctionResult = object({ changes: listOf(correctedVariable) });

export type CorrectionResult = Result<typeof correctionResult>;
