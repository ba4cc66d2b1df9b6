/** The request that corrects variables for the step with an incident (spec 13 §9.7). */
import { listOf, object } from '../schema/composites.js';
import { document, int64, key } from '../schema/scalars.js';
import { optional } from '../schema/schema.js';

export const correctionRequest = object(
  {
    variables: optional(document),
    localVariables: optional(listOf(object({ scopeKey: key, variables: document }, 'refused'))),
    operationReference: optional(int64),
  },
  'refused',
);
