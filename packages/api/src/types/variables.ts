/** The schemas of the published API for variables. */
import { object } from '../schema/composites.js';
import { document, flag, int64 } from '../schema/scalars.js';
import { named, optional } from '../schema/schema.js';

export const setVariableRequest = named(
  'SetVariableRequest',
  object({
    variables: document,
    local: optional(flag, false),
    operationReference: optional(int64),
  }),
);
