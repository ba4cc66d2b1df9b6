/** The request that corrects variables for the steps with incidents (spec 13 §9.7). */
import { MAX_CORRECTED_INCIDENTS } from '@grevy/protocol';
import { MAX_REFRESHED_COPIES } from '../limits.js';
import { listOf, object } from '../schema/composites.js';
import { document, int64, key, text } from '../schema/scalars.js';
import { optional } from '../schema/schema.js';

export const correctionRequest = object(
  {
    variables: optional(document),
    localVariables: optional(listOf(object({ scopeKey: key, variables: document }, 'refused'))),
    otherIncidentKeys: optional(listOf(key, MAX_CORRECTED_INCIDENTS - 1)),
    scopeId: optional(text),
    refresh: optional(listOf(text, MAX_REFRESHED_COPIES)),
    operationReference: optional(int64),
  },
  'refused',
);
